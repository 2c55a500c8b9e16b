import { literal, textFor } from '../text/catalogue-text.ts'
import type { Verdict } from '../model/verdict.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { completeConfig, type ProtocolInfo } from '../protocol/contract.ts'
import type { Experiment } from './experiment.ts'

/**
 * Marks the verdicts of invariants that the experiment's settings switch off, since they hold vacuously. A violation is
 * still reported, because an injected bug may do what a setting forbids.
 */
export function withApplicability(
  verdicts: readonly Verdict[],
  experiment: Experiment,
  info: ProtocolInfo = protocolInfoOf(experiment),
): Verdict[] {
  const switchedOff =
    info.disabledInvariants?.({
      config: completeConfig(info.configFields, experiment.config),
      workload: experiment.workload.kind,
      interventions: experiment.deeds ?? [],
    }) ?? {}
  return verdicts.map((verdict) => {
    const settings = switchedOff[verdict.check]
    if (typeof settings !== 'string' || verdict.answer === 'illegal') return verdict
    const sentence = textFor('result.switchedOff', { settings: literal(settings) })
    if (verdict.answer === 'unknown') return { ...verdict, applies: false, sentence }
    const { kind: _, ...passed } = verdict
    return { ...passed, applies: false, sentence }
  })
}
