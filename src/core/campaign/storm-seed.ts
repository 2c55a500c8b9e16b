/** Runs one seed of a built-in protocol, for `test`, `storms` and `detection`. */
import type { StormHint } from '../protocol/contract.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import type { Language } from '../text/language.ts'
import { noCoverage } from './coverage.ts'
import { formatStormFailure, runStorm, stormStrategy, type StormOutcome } from './storm-run.ts'
import { stormSetup } from './storm.ts'

export interface StormSeed {
  readonly protocol: string
  readonly seed: number
  readonly mutant: string | null
  readonly hint: StormHint
  /** Whether the same schedule also runs without the injected bug. */
  readonly hasControl?: boolean
  /** The language of the findings; English by default. */
  readonly language?: Language | undefined
}

export interface StormSeedOutcome extends StormOutcome {
  /** The earliest violation, with the command that reproduces it; null if there is none. */
  readonly failure: string | null
  /** The number of violations without the injected bug. */
  readonly falseAlarms: number
}

export function checkStormSeed({
  protocol: id,
  seed,
  mutant,
  hint,
  hasControl,
  language,
}: StormSeed): StormSeedOutcome {
  const protocol = protocolOf({ protocol: id })
  const setup = { ...stormSetup(protocol, seed, mutant, hint), fingerprinted: false }
  const outcome = runStorm(setup, language)
  const { findings, unknown, isServiceRequired, operations, experiment } = outcome
  const control =
    hasControl === true ? runStorm({ ...stormSetup(protocol, seed, null, hint), fingerprinted: false }) : null
  return {
    ...outcome,
    fingerprint: '',
    strategy: stormStrategy(setup),
    coverage: {
      ...noCoverage,
      nodes: [experiment.nodes],
      operations: operations.ok,
      livenessRuns: Number(isServiceRequired && unknown.every(({ check }) => check !== 'liveness')),
      faults: [...new Set(experiment.faults.map(({ kind }) => kind))],
    },
    failure: findings[0] === undefined ? null : formatStormFailure(setup, findings[0], language),
    falseAlarms: control?.findings.length ?? 0,
  }
}
