/** The shapes of a puzzle in a lab file, and of a student's play. */
import * as v from 'valibot'
import type { Json } from '../../core/base/json.ts'
import { movesMax } from '../../core/model/settings/move-limit.ts'
import {
  choice,
  flag,
  id,
  list,
  mapOf,
  numberWithin,
  record,
  text,
  unknownChoice,
  wholeNumber,
} from './field.ts'
import { configGuard } from './intervention-guard.ts'
import { operationGuard } from './operation-guard.ts'

const name = text(100, 1)
const names = list(name, 50)
const json = v.unknown() as v.GenericSchema<unknown, Json>
const count = wholeNumber(0, movesMax)
const budget = v.exactOptional(wholeNumber(1, 20))

export const movesGuard = list(text(200, 1), movesMax)
export const moveNumberGuard = wholeNumber(1, movesMax)
export const playsGuard = v.exactOptional(
  mapOf(
    record({
      moves: movesGuard,
      best: v.exactOptional(movesGuard),
      prediction: v.exactOptional(record({ moves: movesGuard, move: moveNumberGuard })),
      points: v.exactOptional(numberWithin(0, 1000)),
    }),
  ),
)

/** The fields of every board besides its experiment. */
export const boardFields = {
  requests: v.optional(
    mapOf(record({ client: id, node: v.exactOptional(id), operation: operationGuard })),
    {},
  ),
  automatic: v.optional(names, ['Request', 'Response']),
  hidden: v.optional(names, []),
  latestOnly: v.optional(flag(), false),
  liars: v.exactOptional(names),
  waitMs: v.optional(numberWithin(1, 10_000), 1_000),
  opening: v.optional(movesGuard, []),
}

/** The fields of a puzzle besides those of any experiment step. */
export function puzzleFields<L extends v.GenericSchema>(localised: L) {
  const label = localised
  const condition = v.variant(
    'kind',
    [
      record({ kind: v.literal('violated'), label, check: name }),
      record({
        kind: v.literal('completed'),
        label,
        outcome: choice(['ok', 'fail', 'info']),
        min: v.optional(count, 1),
      }),
      record({
        kind: v.literal('noted'),
        label,
        note: name,
        node: v.exactOptional(name),
        where: v.exactOptional(mapOf(json)),
        min: v.optional(count, 1),
        max: v.exactOptional(count),
      }),
      record({ kind: v.literal('stored'), label, node: name, key: name, value: v.exactOptional(json) }),
      record({ kind: v.literal('fact'), label, fact: name, where: v.exactOptional(mapOf(json)) }),
      record({ kind: v.literal('log'), label, node: name, terms: list(wholeNumber(0, 1e9), 1_000) }),
      record({ kind: v.literal('same-logs'), label }),
      record({ kind: v.literal('quiet'), label }),
      record({ kind: v.literal('blocked'), label }),
    ],
    unknownChoice([
      'violated',
      'completed',
      'noted',
      'stored',
      'fact',
      'log',
      'same-logs',
      'quiet',
      'blocked',
    ]),
  )
  return {
    title: localised,
    text: localised,
    hints: v.optional(list(localised, 10), []),
    why: v.exactOptional(localised),
    ...boardFields,
    budget: v.optional(
      record({ duplicate: budget, fire: budget, crash: budget, restart: budget, wait: budget }),
      {},
    ),
    timers: v.optional(names, []),
    goal: list(condition, 10),
    correct: v.exactOptional(
      record({ config: v.optional(configGuard, {}), question: localised, differsIn: names }),
    ),
    roles: v.optional(list(names, 10), []),
    randomMoves: v.optional(wholeNumber(0, 10), 0),
    spareMoves: v.optional(wholeNumber(0, 100), 2),
    solution: movesGuard,
    laterMoves: v.exactOptional(movesGuard),
  }
}
