/** The goals that an author's moves on a board reach. */
import type { Json } from '../../../core/base/json.ts'
import { localized } from '../../../core/board/given/given-text.ts'
import { holds, termsIn, violationsOf } from '../../../core/board/goal.ts'
import { Play, playMoves } from '../../../core/board/play.ts'
import type { GoalCondition, PuzzleRules } from '../../../core/lab/board/puzzle.ts'
import type { ReachedGoal } from '../../../core/lab/editing/board-task.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { isRoleNote } from '../../../core/model/note.ts'
import { checkName } from '../../../core/narrative/verdict-text.ts'
import { leaderWord } from '../../../core/protocol/_parts/leader-word.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { happeningsInPlay } from '../../../core/board/play-events.ts'
import type { OfferedEvent } from '../../../core/lab/editing/event-choice.ts'
import {
  inListedOrder,
  isTakeover,
  offeredEvents,
  unnamedNodes,
} from '../../../core/lab/editing/offered-events.ts'
import { endSeqOf } from '../../../core/lab/events/happenings.ts'
import type { Position } from '../../../core/lab/board/board.ts'

/** The values that say what a fact is about, and not who has made it true. The first that it has names its label. */
const factSubjects = ['value', 'entry', 'index', 'request', 'seq', 'txid']

/** A majority of five nodes may do the same. */
const repeatsMax = 3

/** The `goals` are the `events` of the moves, and then the conditions that hold after them and not before, the most telling first. */
export function goalsReached(
  rules: PuzzleRules,
  moves: readonly string[],
): { readonly goals: ReachedGoal[]; readonly events: OfferedEvent[] } {
  const [play, end] = [new Play(rules), playMoves(rules, moves)]
  const happenings = inListedOrder(happeningsInPlay(end)).filter(
    ({ event }) => !('type' in event) || !rules.hidden.includes(event.type),
  )
  const info = protocolInfoOf(rules.experiment)
  const events = offeredEvents({
    info,
    happenings,
    trace: end.trace,
    isOwnClient: () => true,
    lettered: unnamedNodes(happenings),
    repeatsMax,
  })
  const candidates = [
    ...events.map(({ goal, place }) => ({
      condition: goal,
      isTakeover: isTakeover(happenings[place]!, { info }),
      isReached: () => endSeqOf(happenings[place]!) <= play.trace.at(-1)!.seq,
    })),
    ...conditionsBetween(play, end).map((condition) => ({
      condition,
      isTakeover: false,
      isReached: () => holds(condition, play),
    })),
  ]
  const goals = candidates.map(({ isReached: _, ...goal }) => ({ ...goal, counts: [] as number[] }))
  for (const move of moves) {
    if (play.take(move) === null) break
    for (const [index, { isReached }] of candidates.entries())
      if (isReached()) goals[index]!.counts.push(play.moves.length)
  }
  return { goals, events }
}

/** A violation or a fact is what most plays are about. Otherwise it is the last answer, unless that is a decree's value, which students are to find, or else the last election. */
export function likeliestGoal(goals: readonly ReachedGoal[]): ReachedGoal | undefined {
  return (
    goals.find(({ condition }) => condition.kind === 'violated' || condition.kind === 'fact') ??
    goals.findLast(
      ({ condition }) =>
        condition.kind === 'event' &&
        condition.event.kind === 'request' &&
        condition.event.operation['f'] !== 'propose',
    ) ??
    goals.findLast((goal) => goal.isTakeover) ??
    goals.find(({ condition }) => condition.kind !== 'event') ??
    goals.at(-1)
  )
}

/** Of two about the same, the one that names no value comes first, since the value may be the answer. */
function conditionsBetween(start: Play<PuzzleRules>, end: Play<PuzzleRules>): GoalCondition[] {
  const { position } = end
  const stored = storedValues(end)
  const conditions: GoalCondition[] = [
    ...violations(end),
    ...factsOfAnyValue(position),
    ...namedFacts(position),
    { kind: 'same-logs', label: label('sameLogs') },
    ...elections(start, end),
    ...logs(position),
    { kind: 'blocked', label: label('blocked') },
    ...stored.map(({ anyValue }) => anyValue),
    answers(end),
    ...stored.map(({ ownValue }) => ownValue),
  ]
  return conditions.filter((condition) => holds(condition, end) && !holds(condition, start))
}

function label(key: string, values: CatalogueText['values'] = {}): GoalCondition['label'] {
  return localized(textFor(`boardGoal.${key}`, values))
}

function violations(play: Play): GoalCondition[] {
  const info = protocolInfoOf(play.rules.experiment)
  return violationsOf(play).map(({ check }) => ({
    kind: 'violated',
    check,
    label: label('violated', { check: checkName(check, info) }),
  }))
}

function factsOfAnyValue({ facts }: Position): GoalCondition[] {
  const ids = facts.filter(({ tone, text }) => tone === 'good' && 'value' in text.values).map(({ id }) => id)
  return [...new Set(ids)].map((fact) => ({ kind: 'fact', fact, label: label('fact.anyValue') }))
}

function namedFacts({ facts }: Position): GoalCondition[] {
  return facts.flatMap(({ id, tone, text: { values } }): GoalCondition[] => {
    const names = factSubjects.filter((name) => name in values)
    if (tone !== 'good' || names.length === 0) return []
    const where = Object.fromEntries(names.map((name) => [name, values[name] as Json]))
    return [{ kind: 'fact', fact: id, where, label: label(`fact.${names[0]}`, values) }]
  })
}

/** For each node, one more election than it had won at the start. A leader that is given was not elected. */
function elections(start: Play, end: Play): GoalCondition[] {
  const info = protocolInfoOf(start.rules.experiment)
  const before = leadersIn(start)
  const winners = happeningsInPlay(end).flatMap((one) => (isTakeover(one, { info }) ? [one.at!] : []))
  return [...new Set(winners)].sort().map((node) => ({
    kind: 'noted',
    note: 'role',
    where: { leads: true },
    node,
    min: before.filter((one) => one === node).length + 1,
    label: label('leads', { node, role: leaderWord(info) }),
  }))
}

function leadersIn({ trace }: Play): NodeId[] {
  return trace.flatMap((event) =>
    event.kind === 'noted' && isRoleNote(event.note) && event.note.leads ? event.node : [],
  )
}

function logs(position: Position): GoalCondition[] {
  return position.nodes.flatMap(({ node }): GoalCondition[] => {
    const terms = termsIn(position, node) ?? []
    if (terms.length === 0) return []
    return [{ kind: 'log', node, terms, label: label('log', { node, terms: terms.join(' ') }) }]
  })
}

/** Two conditions for each key of each node. */
function storedValues({ rules, position }: Play): { anyValue: GoalCondition; ownValue: GoalCondition }[] {
  const verb = rules.experiment.workload.kind === 'decree' ? 'learned' : 'stored'
  return position.nodes.flatMap(({ node, view }) =>
    Object.entries(view?.store ?? {}).map(([key, value]) => {
      const shown = typeof value === 'string' && hasMessage(value) ? textFor(value) : JSON.stringify(value)
      return {
        anyValue: { kind: 'stored', node, key, label: label(`${verb}Any`, { node, key }) },
        ownValue: { kind: 'stored', node, key, value, label: label(verb, { node, key, value: shown }) },
      }
    }),
  )
}

function answers({ trace }: Play): GoalCondition {
  const count = trace.filter((event) => event.kind === 'completed' && event.outcome === 'ok').length
  return { kind: 'completed', outcome: 'ok', min: Math.max(1, count), label: label('answered', { count }) }
}
