/** The moves that the lab's step on the stage allows, so that the screen offers no move that would not count. */
import { computed, type ComputedRef } from 'vue'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { isInstant } from '../../../core/fault/kinds/index.ts'
import { hasMoves, isFaultOffered, kindOfOffer, weightOf } from '../../../core/lab/rules/offered-moves.ts'
import { offerName, runEndOf } from '../../../core/lab/rules/task-rules.ts'
import type { FaultAction, FaultKind } from '../../../core/model/fault.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useLabs } from '../library/labs.ts'
import { usePendingFaults } from '../run/moves/pending-faults.ts'
import { useSession } from '../run/session/session.ts'
import { useWorkbench } from '../run/workbench.ts'

export interface StepOffer {
  /** Names the faults that the step offers; null if it does not choose among them. */
  readonly summary: ComputedRef<string | null>
  /** The hint that names the actions on the cluster's drawing. */
  readonly clusterHint: ComputedRef<string>
  /** The kinds of fault that the step offers; null if it does not choose among them. */
  readonly kinds: ComputedRef<readonly FaultKind[] | null>
  /** Whether one of them has figures to choose, or no entry in a node's menu. */
  readonly needsForm: ComputedRef<boolean>
  readonly isOffered: (action: FaultAction) => boolean
  /** Why the student may not add these faults now; null if they may. */
  readonly faultReason: (...actions: readonly FaultAction[]) => string | null
  /** Why the student may not end this active fault; null if they may. */
  readonly healReason: (id: string) => string | null
  /** Whether the run in progress counts only at its end. */
  readonly mustRunToEnd: ComputedRef<boolean>
  /** Why the run in progress would not count if it ended now; null if it would, or if it must run to its end. */
  readonly finishReason: ComputedRef<string | null>
}

const menuKinds: readonly FaultKind[] = ['crash', 'pause', 'wipe', 'partition', 'byzantine']

export function useStepOffer(): StepOffer {
  const labs = useLabs()
  const session = useSession()
  const workbench = useWorkbench()
  const pending = usePendingFaults()

  const summary = computed(() => {
    const moves = labs.task?.moves
    if (moves === undefined) return null
    if (moves === null || !hasMoves(moves)) return t('bench.stepHasNoMoves')
    if (moves.faults.length === 0) return t('bench.stepHasNoFaults')
    const faults = moves.faults.map((offer) => localize(offerName(offer))).join(t('text.listSeparator'))
    return t('bench.stepOffers', { faults })
  })
  const isOffered = (action: FaultAction): boolean =>
    labs.offered === null || isFaultOffered(labs.offered, action)
  const clusterHint = computed(() =>
    summary.value === null || labs.offered!.faults.includes('partition')
      ? t('stage.clusterHint')
      : summary.value,
  )
  const kinds = computed(() => labs.task?.moves?.faults.map(kindOfOffer) ?? null)
  const needsForm = computed(() => kinds.value?.some((kind) => !menuKinds.includes(kind)) === true)
  const isScheduled = (id: string): boolean =>
    workbench.moveRows.some((row) => row.kind === 'fault' && row.fault === id && !row.isManual)

  function faultReason(...actions: readonly FaultAction[]): string | null {
    if (labs.offered === null) return null
    if (!actions.every(isOffered)) return summary.value ?? t('bench.whyNotInStep')
    const active = (session.state?.activeFaults ?? []).filter(({ id }) => !isScheduled(id))
    const requested = pending.injections.filter(({ id }) => !active.some((fault) => fault.id === id))
    const lasting = [...active.map(({ fault }) => fault), ...requested.map(({ action }) => action)].filter(
      ({ kind }) => !isInstant(kind),
    )
    const count = [...lasting, ...actions].reduce((sum, one) => sum + weightOf(one, workbench.experiment), 0)
    const max = labs.offered.atOnce
    return count > max ? t('bench.whyTooManyAtOnce', { max, count: lasting.length }) : null
  }

  function healReason(id: string): string | null {
    const { fault } = session.state?.activeFaults.find((active) => active.id === id) ?? {}
    if (labs.offered === null || fault === undefined || labs.offered.heals.includes(fault.kind)) return null
    return isScheduled(id) ? t('bench.whyScheduled') : null
  }

  const end = computed(() => {
    const { task } = labs
    const run = session.state?.experiment
    return task !== null && run?.name === task.experiment.name ? runEndOf(task, run) : null
  })
  const mustRunToEnd = computed(
    () =>
      end.value !== null &&
      end.value.earliestMs >= end.value.latestMs &&
      driverCapabilities[session.state!.experiment.driver].hasVirtualTime,
  )
  const finishReason = computed(() => {
    const earliestMs = mustRunToEnd.value ? 0 : (end.value?.earliestMs ?? 0)
    if ((session.state?.nowUs ?? 0) >= 1000 * earliestMs) return null
    return t('bench.whyNotYetFinish', { seconds: Math.ceil(earliestMs / 100) / 10 })
  })

  return {
    summary,
    clusterHint,
    kinds,
    needsForm,
    isOffered,
    faultReason,
    healReason,
    mustRunToEnd,
    finishReason,
  }
}
