/**
 * The step function of the simulated nodes. These tests run Maelstrom workloads in virtual time, with functions in
 * place of processes.
 */
import type { Json } from '../../../../../src/core/base/json.ts'
import { checkRun } from '../../../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../../../src/core/experiment/run-setup.ts'
import { formatText } from '../../../../../src/core/text/format.ts'
import type { Effect } from '../../../../../src/core/model/effect.ts'
import type { Input } from '../../../../../src/core/model/input.ts'
import { maelstromSettings } from '../../../../../src/core/model/external/maelstrom-settings.ts'
import type { Operation, Reply } from '../../../../../src/core/model/operation.ts'
import { overallAnswer } from '../../../../../src/core/report/document.ts'
import { Simulation } from '../../../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../../../src/core/trace/event.ts'
import { historyOf } from '../../../../../src/core/trace/history.ts'
import { maelstromSources } from '../../../../../src/tools/systems/core/workload/maelstrom-sources.ts'
import { validExperiment } from '../../../../../src/host/experiments/experiment-text.ts'
import {
  maelstromExperiment,
  type MaelstromOptions,
} from '../../../../../src/tools/systems/host/maelstrom-experiment.ts'

export type Nodes = (node: string, input: Input) => Effect[]
/** Returns a node's reply to an operation, or null for no reply. */
export type ReplyFunction = (operation: Operation, node: string) => Reply | null

export function virtualRun(options: MaelstromOptions, nodes: Nodes, change: object = {}, hopUs = 100) {
  const defaults = maelstromExperiment({ nodeCount: 3, timeLimit: 4, rate: 25, seed: 1, ...options })
  const experiment = validExperiment({ ...defaults, ...change })
  const setup = runSetup(experiment)
  const view = { role: 'external.role', leads: false, epoch: 0 }
  const events: TraceEvent[] = []
  new Simulation(
    {
      ...setup,
      protocol: {
        ...setup.protocol,
        create: ({ self }: { self: string }) => self,
        step: nodes,
        describe: () => view,
      } as never,
      operations: maelstromSources({
        ...maelstromSettings(experiment)!,
        nodes: experiment.nodes,
        keyCount: experiment.workload.keys,
        seed: experiment.seed,
      }),
      sharesSchedule: true,
      environment: { hopUs: { from: hopUs, to: hopUs }, syncUs: { from: 0, to: 0 } },
      settleUs: 40_000_000,
      fingerprinted: false,
    },
    (event) => events.push(event),
  ).run()
  /** `extraEvents` are events that only the external driver emits. */
  const checked = (extraEvents: readonly object[] = []) => {
    const { verdicts, measures } = checkRun(experiment, [...events, ...(extraEvents as TraceEvent[])])
    const verdictOf = (check: string) => verdicts.find((verdict) => verdict.check === check)!
    return {
      verdicts,
      measures,
      answer: overallAnswer(verdicts),
      answers: Object.fromEntries(verdicts.map(({ check, answer }) => [check, answer])),
      text: (check: string) =>
        [verdictOf(check).sentence, ...verdictOf(check).witness.reasons]
          .map((message) => formatText(message, 'en'))
          .join('\n'),
    }
  }
  return { experiment, events, history: historyOf(events), checked }
}

export function nodesReplyingWith(answers: ReplyFunction): Nodes {
  return (node, input) => {
    if (input.kind !== 'requested') return []
    const { client, seq, operation } = input
    const isLocal = operation.f === 'assign' && operation.rewind === true
    const reply = isLocal ? done({}) : answers(operation, node)
    return reply === null ? [] : [{ kind: 'reply', client, seq, reply }]
  }
}

export const done = (value: Json = null): Reply => ({ kind: 'done', value })

/** A correct program for every workload: all nodes share one copy of the state. */
export function correctProgram(): ReplyFunction {
  const values = new Map<string, Json>()
  const listOf = (key: string) => (values.get(key) ?? []) as Json[]
  const append = (key: string, value: Json) => void values.set(key, [...listOf(key), value])
  let ids = 0
  return (operation) => {
    switch (operation.f) {
      case 'echo':
        return done(operation.value)
      case 'generate':
        return done(ids++)
      case 'add':
        return done(append(operation.key, operation.element))
      case 'read-set':
        return done(listOf(operation.key))
      case 'increment':
        return done(void values.set(operation.key, Number(values.get(operation.key) ?? 0) + operation.by))
      case 'read':
        return done(values.get(operation.key) ?? (operation.key === 'counter' ? 0 : null))
      case 'write':
        return done(void values.set(operation.key, operation.value))
      case 'cas':
        return done(values.get(operation.key) === operation.from && !!values.set(operation.key, operation.to))
      case 'send':
        append(operation.key, operation.value)
        return done([['send', operation.key, [listOf(operation.key).length - 1, operation.value]]])
      case 'poll': {
        const polled = Object.entries(operation.offsets).map(([key, from]) => {
          const entries = listOf(key).map((message, offset) => [offset, message])
          return [key, entries.slice(from, from + 3)] as const
        })
        return done([['poll', Object.fromEntries(polled.filter(([, entries]) => entries.length > 0))]])
      }
      case 'txn':
        return done(
          operation.steps.map(([f, key, value]) => {
            if (f === 'append') append(key, value)
            else if (f === 'w') values.set(key, value)
            return [f, key, f === 'r' ? (values.get(key) ?? null) : value]
          }),
        )
      default:
        return done({})
    }
  }
}
