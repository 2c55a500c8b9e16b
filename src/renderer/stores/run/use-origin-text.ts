import type { RunOrigin } from '../../../contract/run.ts'
import type { RunSize } from '../../../core/debug/shrink/shrink.ts'
import { useBranchLabels } from './use-branch-labels.ts'
import { t } from '../../kit/text/text.ts'
import { secondsText } from '../../kit/text/time-text.ts'

export interface OriginText {
  /** The kind of derived run, such as "Branch at 4.470 s". */
  readonly title: string
  /** The difference from the parent; empty if there is none. */
  readonly change: string
}

const sizeFields = ['nodes', 'operations', 'faults', 'clients', 'messages', 'seconds'] as const

/** The figures that shrinking changed. */
export function changedSizes(before: RunSize, after: RunSize): (keyof RunSize)[] {
  return sizeFields.filter((field) => before[field] !== after[field])
}

export function useOriginText(): (origin: RunOrigin) => OriginText {
  const { describeChange } = useBranchLabels()
  return (origin) => {
    if (origin.kind === 'shrunk') {
      const { before, after } = origin
      const figures = changedSizes(before, after).map(
        (field) => `${t(`runs.size-${field}`)} ${before[field]} → ${after[field]}`,
      )
      return { title: t('runs.shrunk'), change: figures.join(' · ') }
    }
    if (origin.attempt !== undefined)
      return {
        title: origin.attempt === null ? t('runs.anAttempt') : t('runs.attempt', { number: origin.attempt }),
        change: '',
      }
    const { atUs, difference, schedule } = origin
    const { added, leftOut, deeds: interventions } = difference
    const changes = [
      ...(added.length + leftOut.length + interventions.length > 0 ? [describeChange(difference)] : []),
      ...(schedule === undefined ? [] : [t('runs.otherSchedule')]),
    ]
    const time = secondsText(atUs)
    if (origin.isContinued) return { title: t('runs.continued', { time }), change: changes.join(' · ') }
    const title = atUs === 0 && changes.length === 0 ? t('runs.rerun') : t('runs.branch', { time })
    return { title, change: changes.join(' · ') }
  }
}
