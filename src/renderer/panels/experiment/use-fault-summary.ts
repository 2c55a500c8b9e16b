import type { Experiment } from '../../../core/experiment/experiment.ts'
import { isBaseLatency } from '../../../core/fault/base-latency.ts'
import { isAfterEnd } from '../../../core/fault/unreached-faults.ts'
import { faultSettingTexts } from '../../../core/i18n/fault-settings-text.ts'
import { clientLinks, isPermanent, type Fault } from '../../../core/model/fault.ts'
import { nodeIdsOf } from '../../../core/model/identity.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { currentLanguage, localize, t } from '../../kit/text.ts'
import { useFaultText } from '../../stores/run/use-fault-text.ts'
import { hasTarget, linkEnds, targetOf, unlistedNodes } from '../../stores/experiment/fault-edits.ts'
import { isLeaderSelector } from '../../stores/experiment/fault-targets.ts'

export interface FaultSummary {
  readonly time: string
  readonly kind: string
  readonly target: string
  readonly settings: string
  /** Ways in which a valid fault probably does not do what was meant. */
  readonly warnings: readonly string[]
}

/** Describes a scheduled fault with all of its values. */
export function useFaultSummary(): (fault: Fault, experiment: Experiment) => FaultSummary {
  const textOf = useFaultText()

  function target(fault: Fault): string {
    if (fault.kind === 'partition') {
      if (fault.shape === 'groups') return (fault.groups ?? []).map((group) => group.join(' ')).join(' | ')
      return textOf(hasTarget(fault) ? `${fault.shape} ${fault.target}` : fault.shape)
    }
    if (!('links' in fault)) return textOf(fault.target)
    const ends = linkEnds(fault.links)
    if (ends !== null) return `${ends.from} ${ends.arrow === '>' ? '→' : '↔'} ${ends.to}`
    if (fault.links === clientLinks) return t('faults.clientLinks')
    return fault.links === 'all' ? t('faults.allLinks') : t('faults.linksOf', { target: textOf(fault.links) })
  }

  function settings(fault: Fault): string[] {
    if (fault.kind === 'partition') return fault.clients === 'home' ? [t('faults.clientsHomeSummary')] : []
    return faultSettingTexts(fault, currentLanguage.value)
  }

  function warnings(fault: Fault, experiment: Experiment): string[] {
    const { durationSeconds } = experiment
    const info = protocolInfoOf(experiment)
    const unlisted = unlistedNodes(fault, nodeIdsOf(experiment), experiment.sites)
    const targetsLeader = isLeaderSelector(targetOf(fault))
    return [
      isAfterEnd(fault, durationSeconds) && localize(textFor('fault.afterEnd', { seconds: durationSeconds })),
      unlisted.length > 0 && t('schedule.unlisted', { nodes: unlisted.join(', ') }),
      targetsLeader && info.leaderless === true && t('schedule.noLeader'),
      targetsLeader && info.leadsBriefly === true && t('schedule.briefLeader'),
    ].filter((warning) => warning !== false)
  }

  return (fault, experiment) => {
    const [from = 0, to = 0] = [fault.atMs, fault.untilMs ?? 0].map((ms) => Number((ms / 1000).toFixed(3)))
    return {
      time: t(fault.untilMs === null ? 'schedule.fromTime' : 'schedule.span', { from, to }),
      kind: isBaseLatency(fault) ? t('editor.latency') : t(`fault.kind.${fault.kind}`),
      target: target(fault),
      settings: [...settings(fault), ...(isPermanent(fault) ? [t('system.permanent')] : [])].join(' · '),
      warnings: warnings(fault, experiment),
    }
  }
}
