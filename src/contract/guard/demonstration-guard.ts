/**
 * Validates the file of a demonstration: a script that ends in harm without one of a protocol's rules. Each step says a
 * sentence, makes moves, and lets the cluster run. Its `outcomes` are the ways in which it can end, each recognized by the
 * nodes' decisions.
 */
import * as v from 'valibot'
import { faultKinds } from '../../core/fault/kinds/index.ts'
import { faultActionGuard } from './fault-guard.ts'
import {
  choice,
  flag,
  isObject,
  list,
  mapOf,
  record,
  selectVariant,
  text,
  translated,
  wholeNumber,
} from './field.ts'
import { configGuard, interventionActionGuard } from './intervention-guard.ts'

const sentence = translated(text(220, 1))
const name = text(100, 1)
const milliseconds = wholeNumber(1, 20_000)

const inject = record({ inject: faultActionGuard })
const heal = record({ heal: record({ fault: choice(faultKinds), target: v.exactOptional(name) }) })
const act = record({ act: interventionActionGuard })
const move = selectVariant([inject, heal, act], (given) => {
  if (isObject(given) && 'inject' in given) return inject
  return isObject(given) && 'heal' in given ? heal : act
})

const decision = record({ node: name, id: name, values: v.exactOptional(mapOf(v.union([v.number(), name]))) })
const outcome = record({
  say: v.exactOptional(sentence),
  decisions: v.pipe(list(decision, 10), v.minLength(1)),
})

/** A file `resources/demonstrations/<protocol>/<rule>.json`. `cluster` has its differences from the protocol's sandbox. */
export const demonstrationGuard = record({
  // When the rule matters.
  when: sentence,
  cluster: v.optional(
    v.looseObject({ config: v.exactOptional(configGuard), workload: v.exactOptional(mapOf(v.unknown())) }),
    {},
  ),
  startMs: v.optional(milliseconds, 100),
  steps: list(
    record({
      say: sentence,
      moves: list(move, 20),
      runMs: milliseconds,
      outcomes: v.optional(list(outcome, 5), []),
    }),
    20,
  ),
  // The check that fails without the rule, or `unserved`.
  harm: name,
  // That check needs the run's final reads.
  finishes: v.optional(flag(), false),
  // The decision with which a node prevents the harm.
  reason: v.exactOptional(record({ node: name, id: name })),
})
