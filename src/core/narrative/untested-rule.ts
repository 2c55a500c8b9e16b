/**
 * If the user switches one of a protocol's rules off and no client sees anything wrong, the rule may look needless. This
 * file makes the note which says that this run just has not needed it, or that the harm has not reached a client yet.
 */
import { checkInfoOf } from '../model/results/check-table.ts'
import type { Verdict } from '../model/verdict.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { wasSandbox } from '../workload/workload.ts'
import type { NarratedExperiment } from './narrated-run.ts'
import type { DataAnswer } from './result/result.ts'
import { ruleSwitches, type RuleSwitch } from './rule-switches.ts'

export interface UntestedRule {
  readonly rule: RuleSwitch
  readonly text: CatalogueText
}

/** Null if every rule is on, if a client has seen the harm, or if the checks cannot tell. */
export function untestedRule(
  switches: readonly RuleSwitch[],
  verdicts: readonly Verdict[],
  data: Pick<DataAnswer, 'state'>,
): UntestedRule | null {
  // A switched rule is off. A switched extension is on, and takes nothing away.
  const off = switches.filter(({ kind, isSwitched }) => isSwitched && kind !== 'extension')
  const rule = off.find(({ isLatest }) => isLatest) ?? off[0]
  if (rule === undefined || data.state === 'lost' || data.state === 'unknown') return null
  if (verdicts.some(mayShowHarmToClients)) return null
  const values = { kind: rule.kind, number: rule.number ?? 0 }
  return {
    rule,
    text: textFor(data.state === 'safe' ? 'demonstration.notNeeded' : 'demonstration.unseen', values),
  }
}

/** Whether the check is about what clients see, and is violated or undecided. */
function mayShowHarmToClients({ check, answer, isPending, applies }: Verdict): boolean {
  if (answer === 'ok' || isPending || applies === false) return false
  const isInternal = ['invariant', 'durability'].includes(checkInfoOf(check).kind)
  return !isInternal
}

/** The note for a finished run. Only a sandbox has switches: elsewhere, the injected bug may be a lab's question. */
export function ruleWarnings(
  {
    experiment,
    verdicts,
  }: { readonly experiment: NarratedExperiment; readonly verdicts: readonly Verdict[] },
  data: DataAnswer,
): CatalogueText[] {
  if (!wasSandbox(experiment) || experiment.secret !== undefined) return []
  const untested = untestedRule(ruleSwitches(protocolInfoOf(experiment), experiment), verdicts, data)
  return untested === null ? [] : [untested.text]
}
