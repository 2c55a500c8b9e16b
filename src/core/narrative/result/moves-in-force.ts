/** States the rules and the moves of the time of a harm. These are facts, and blame nothing. */
import type { Span } from '../../measure/availability/spans.ts'
import type { InterventionReport } from '../../measure/intervention-log.ts'
import { isWorkloadChange } from '../../model/intervention.ts'
import { interventionMoves, movesUntil } from '../../moves/move-list.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { interventionResult } from '../intervention-text.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { ruleSwitches, type RuleSwitch } from '../rule-switches.ts'

const namedMax = 3

/** The rules that were off and the injected bugs, the last one first. `isRestored`: before the span. */
export function switchedOff(
  { experiment, info }: MeasuredRun,
  { fromUs, untilUs }: Span,
): (RuleSwitch & { readonly isRestored: boolean })[] {
  if (experiment.secret !== undefined) return []
  const moves = movesUntil(interventionMoves(experiment), untilUs).filter(
    ({ action }) => action.kind === 'configure',
  )
  const all = Array.from({ length: moves.length + 1 }, (_, count) =>
    ruleSwitches(info, experiment, moves.slice(0, count))
      .filter(({ isSwitched, kind, change }) => isSwitched && (kind !== 'extension' || 'mutant' in change!))
      .sort((a, b) => (a.sinceMs ?? 0) - (b.sinceMs ?? 0))
      .map((rule) => ({ ...rule, isRestored: (moves[count]?.atUs ?? Infinity) < fromUs })),
  )
    .flat()
    .reverse()
  return all.filter((rule) => all.find(({ id }) => id === rule.id) === rule).slice(0, namedMax)
}

export function switchedOffText({
  number,
  title,
  isRestored,
}: ReturnType<typeof switchedOff>[number]): CatalogueText {
  const when = isRestored ? 'earlier' : 'then'
  return number === null
    ? textFor('why.bugOn', { title, when })
    : textFor('why.ruleOff', { number, title, when })
}

/** The interventions before that time that acted on the nodes or their messages. `switchedOff` has the injected bugs. */
export function actingBefore({ measures }: MeasuredRun, untilUs: number): InterventionReport[] {
  return (measures.interventions ?? []).filter(
    ({ action, matches, atUs }) =>
      atUs <= untilUs &&
      matches !== 0 &&
      !isWorkloadChange(action) &&
      !(action.kind === 'configure' && !action.config),
  )
}

export function isLasting({ action }: InterventionReport): boolean {
  return 'how' in action && (action.how.kind === 'hold' || ('next' in action && action.next.count === null))
}

/** Names a few, or else counts them. A name could give away a lab's secret bug. */
export function interventionSentences(
  reports: readonly InterventionReport[],
  { experiment }: MeasuredRun,
): CatalogueText[] {
  return reports.length > (experiment.secret === undefined ? namedMax : 0)
    ? [textFor('why.interventions', { count: reports.length })]
    : reports.map((one) => interventionResult(one, experiment.protocol))
}
