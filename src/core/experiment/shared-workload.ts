/** Keeps the default workload from charging a system for an operation that it does not offer. */
import type { Experiment } from './experiment.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { workloadDefaults } from '../workload/workload.ts'

export const noCasSetting = { path: 'workload.mix.cas', value: 0 } as const

/** Whether the clients send compare-and-set to a system that rejects it. */
export function hasRejectedCas(experiment: Experiment): boolean {
  const { kind, mix } = experiment.workload
  return (
    (kind === 'register' || kind === 'kv') && mix.cas > 0 && findProtocolInfo(experiment)?.rejectsCas === true
  )
}

/**
 * Whether the variants of an experiment should all do without compare-and-set: one of them rejects it, and its weight is
 * merely the default of the original's protocol. `paths` are those of the settings that made the variants.
 */
export function shouldOmitCas(
  original: Experiment,
  variants: readonly Experiment[],
  paths: readonly string[] = [],
): boolean {
  const isChosen =
    original.workload.mix.cas !== workloadDefaults.mix.cas ||
    hasRejectedCas(original) ||
    variants.some(({ workload: { mix } }) => mix.read + mix.write === 0) ||
    paths.some((path) => `${noCasSetting.path}.`.startsWith(`${path}.`))
  return !isChosen && variants.some(hasRejectedCas)
}

export function withoutCas(experiment: Experiment): Experiment {
  const { workload } = experiment
  return { ...experiment, workload: { ...workload, mix: { ...workload.mix, cas: 0 } } }
}
