import { describe, expect, test } from 'vitest'
import type { Json } from '../../../../../src/core/base/json.ts'
import { withReadBack } from '../../../../../src/core/experiment/read-back.ts'
import type { Effect } from '../../../../../src/core/model/effect.ts'
import { maelstromWorkloads } from '../../../../../src/core/model/external/maelstrom-settings.ts'
import type { Reply, TransactionStep } from '../../../../../src/core/model/operation.ts'
import { dataAnswer } from '../../../../../src/core/narrative/result/data-answer.ts'
import {
  nodesReplyingWith,
  done,
  correctProgram,
  virtualRun,
  type ReplyFunction,
  type Nodes,
} from './virtual-run.ts'

const crash: Reply = { kind: 'unknown', reason: 'error 13 (crash): handler threw' }
const shortRun = { timeLimit: 1, rate: 40, recoveryTime: 1 }

/** Returns a correct program, except for the replies that `override` supplies. */
function correctExcept(override: (...args: Parameters<ReplyFunction>) => Reply | null | undefined): Nodes {
  const correct = correctProgram()
  return nodesReplyingWith((operation, node) => {
    const reply = override(operation, node)
    return reply === undefined ? correct(operation, node) : reply
  })
}

const cpuStarvation = (fromS: number, untilS: number) => ({
  kind: 'starved',
  node: 'n0',
  timeUs: untilS * 1e6,
  waitedUs: (untilS - fromS) * 1e6,
  seq: 1e6,
})

describe.each(maelstromWorkloads)('%s', (workload) => {
  const answerOf = (nodes: Nodes, nodeCount = 3) =>
    virtualRun({ workload, nodeCount, ...shortRun }, nodes).checked().answer

  test('a correct program passes on one node and on three', () => {
    expect([1, 3].map((nodeCount) => answerOf(nodesReplyingWith(correctProgram()), nodeCount))).toEqual([
      'ok',
      'ok',
    ])
  })

  test('a program that does nothing, only returns errors or has a dead node does not pass', () => {
    const faultyPrograms = [null, crash].flatMap((reply) => [
      correctExcept(() => reply),
      correctExcept((_, node) => (node === 'n1' ? reply : undefined)),
    ])
    expect(faultyPrograms.map((nodes) => answerOf(nodes))).not.toContain('ok')
  })
})

test('one unanswered echo is a violation, with its node and the text of the error', () => {
  let count = 0
  const run = virtualRun(
    { workload: 'echo', nodeCount: 1, ...shortRun },
    correctExcept(() => (++count === 5 ? crash : undefined)),
  )
  expect(run.checked().text('echo')).toMatch(
    /^n0 did not echo "Please echo \d+": error 13 \(crash\): handler threw/,
  )
  expect(run.checked().answer).toBe('illegal')
})

test.each([
  ['broadcast', 'converged'],
  ['g-counter', 'counter'],
] as const)('in %s, a node whose reads all fail makes %s unknown and is named', (workload, check) => {
  const nodes = correctExcept(({ f }, node) => (node === 'n1' && f.startsWith('read') ? crash : undefined))
  const { answers, text } = virtualRun({ workload, ...shortRun }, nodes).checked()
  expect(answers[check]).toBe('unknown')
  expect(text(check)).toMatch(/n1 was not read.*\nThe final read of n1 did not succeed: .*handler threw/)
})

test.each(maelstromWorkloads)('the data of a correct program is safe in %s', (workload) => {
  const { experiment, checked } = virtualRun({ workload, ...shortRun }, nodesReplyingWith(correctProgram()))
  const run = { ...checked(), experiment, narratedEvents: [] }
  expect(dataAnswer(run).state).toBe('safe')
  if (workload !== 'lin-kv') return
  // Without final reads, no lost writes are counted. A killed run has not shown even that much.
  expect(run.measures.consistency.lostWrites).toBeNull()
  const measures = withReadBack(run.measures, { experiment, historyFrom: () => [], isInterrupted: true })
  expect(dataAnswer({ ...run, measures }).state).toBe('unknown')
})

test('in lin-kv, followers may reject every request as temporarily unavailable', () => {
  const unavailable: Reply = { kind: 'rejected', reason: 'error 11 (temporarily-unavailable)' }
  const nodes = correctExcept((_, node) => (node === 'n0' ? undefined : unavailable))
  expect(virtualRun({ workload: 'lin-kv', timeLimit: 2 }, nodes).checked().answer).toBe('ok')
})

test('failed operations are grouped by kind and reason, ignoring numbers in the error text', () => {
  let count = 0
  const nodes = correctExcept(({ f }, node) =>
    f === 'add' && node === 'n2'
      ? { kind: 'rejected', reason: `error 14 (abort): attempt ${++count}` }
      : undefined,
  )
  const { measures } = virtualRun({ workload: 'broadcast', ...shortRun }, nodes).checked()
  expect(count).toBeGreaterThan(1)
  expect(measures.maelstrom?.failures).toEqual([
    { f: 'broadcast', outcome: 'fail', reason: 'error 14 (abort): attempt 1', count, nodes: ['n2'] },
  ])
})

test('a node that is partitioned throughout need not serve', () => {
  const faults = [{ kind: 'partition', shape: 'isolate', target: 'n1', atMs: 0, untilMs: null }]
  const nodes = correctExcept((_, node) => (node === 'n1' ? null : undefined))
  expect(virtualRun({ workload: 'unique-ids', ...shortRun }, nodes, { faults }).checked().answer).toBe('ok')
})

test('a log that stores nothing is a violation, and one whose final polls fail is unknown', () => {
  const kafka = { workload: 'kafka', ...shortRun } as const
  const emptyLog = virtualRun(
    kafka,
    correctExcept(({ f }) => (f === 'poll' ? done([['poll', {}]]) : undefined)),
  )
  const sends = emptyLog.history.filter(({ operation }) => operation.f === 'send').length
  expect(emptyLog.checked().answers['log']).toBe('illegal')
  expect(emptyLog.checked().text('log')).toContain(`${sends} acknowledged messages were never polled`)
  const failingPolls = virtualRun(
    kafka,
    correctExcept(({ f }) => (f === 'poll' ? crash : undefined)),
  ).checked()
  expect(failingPolls.answers['log']).toBe('unknown')
  expect(failingPolls.text('log')).toContain('were never polled')
})

test('a missing key that reads as 0 violates every level, and the message names null', () => {
  const correct = correctProgram()
  const nodes = nodesReplyingWith((operation, node) => {
    const { value } = correct(operation, node) as { value: Json }
    return done((value as unknown as TransactionStep[]).map(([f, key, read]) => [f, key, read ?? 0]))
  })
  const consistencyModels = ['read-uncommitted', 'read-committed', 'strict-serializable']
  const { answers, text } = virtualRun(
    { workload: 'txn-rw-register', consistencyModels, ...shortRun },
    nodes,
  ).checked()
  for (const level of consistencyModels) {
    expect(answers[level]).toBe('illegal')
    expect(text(level)).toContain('A missing key must read as null')
  }
})

/** Returns nodes in a line that forward each new value once. `encode` builds the fields of that message. */
function flooding(
  encode = (value: number): object => ({ value }),
  decode = (message: { value: number }) => message.value,
): Nodes {
  const sets = new Map<string, Set<number>>()
  return (node, input) => {
    if (input.kind === 'started') sets.set(node, new Set())
    const values = sets.get(node)!
    const forward = (value: number, source: string): Effect[] => {
      values.add(value)
      const peers = [-1, 1].map((step) => `n${Number(node[1]) + step}`)
      const targets = peers.filter((peer) => peer !== source && ['n0', 'n1', 'n2'].includes(peer))
      return targets.map((to) => ({ kind: 'send', to, message: { type: 'gossip', ...encode(value) } }))
    }
    if (input.kind === 'received') return forward(decode(input.message as never), input.from)
    if (input.kind !== 'requested') return []
    const { client, seq, operation } = input
    if (operation.f !== 'add') return [{ kind: 'reply', client, seq, reply: done([...values]) }]
    return [...forward(operation.element, client), { kind: 'reply', client, seq, reply: done() }]
  }
}

/** Runs a single broadcast: c1 sends the value 17 to n0 at 0.5 s. Each hop takes 1 ms. */
function broadcastOf17(nodes: Nodes, ...faults: object[]) {
  const interventions = [
    { kind: 'ask', client: 'c1', operation: { f: 'add', key: 'messages', element: 17 }, atMs: 500 },
  ]
  return virtualRun(
    { workload: 'broadcast', ...shortRun, rate: 0 },
    nodes,
    { faults, deeds: interventions },
    1_000,
  )
}

const isolated = (target: string) => ({
  kind: 'partition',
  shape: 'isolate',
  target,
  atMs: 100,
  untilMs: 800,
})

describe('a missing value is traced through the messages', () => {
  test('into a partition', () => {
    expect(broadcastOf17(flooding(), isolated('n2')).checked().text('converged')).toBe(
      'The replicas did not converge: n2 lacks 1 value that other nodes have (17).\n' +
        'n2 never received 17. n1 sent it once, at 0.502 s, into the partition, and never again.',
    )
  })

  test('to the earlier hop at which it stopped', () => {
    const text = broadcastOf17(flooding(), isolated('n1')).checked().text('converged')
    expect(text).toContain('n1 never received 17. n0 sent it once, at 0.501 s, into the partition')
    expect(text).toContain('n2 never received 17, and no node sent it there. It reached only n0.')
  })

  test('to a node that was killed', () => {
    const kill = { kind: 'crash', target: 'n1', atMs: 700, untilMs: 800 }
    expect(broadcastOf17(flooding(), kill).checked().text('converged')).toContain(
      'n1 received 17 from n0 (message type gossip) at 0.502 s, but was killed afterwards, last at 0.700 s',
    )
  })

  test('ignoring an unrelated counter that reaches the same number', () => {
    const flood = flooding()
    let tick = 10
    const nodes: Nodes = (node, input) => {
      if (input.kind === 'received' && input.message.type === 'tick') return []
      const isTicking = input.kind === 'requested' && node === 'n0'
      const ticks = Array.from({ length: isTicking ? 5 : 0 }, () => ({ type: 'tick', tick: tick++ }))
      return [...flood(node, input), ...ticks.map((message): Effect => ({ kind: 'send', to: 'n2', message }))]
    }
    expect(broadcastOf17(nodes, isolated('n2')).checked().text('converged')).toContain('n1 sent it once')
  })

  test('unless the program encodes values in another way', () => {
    const nodes = flooding(
      (value) => ({ value: `v${value}` }),
      ({ value }) => Number(String(value).slice(1)),
    )
    expect(broadcastOf17(nodes, isolated('n2')).checked().text('converged')).toContain(
      '17 cannot be followed',
    )
  })
})

describe('on an overloaded machine', () => {
  test('a missing value is unknown if overload took half of the quiet period, and only then', () => {
    const { checked } = broadcastOf17(flooding(), isolated('n2'))
    expect(checked([cpuStarvation(1.2, 1.7)]).answer).toBe('unknown')
    expect(checked([cpuStarvation(1.2, 1.7)]).text('converged')).toMatch(/overloaded[^]*n2 never received 17/)
    expect(checked([cpuStarvation(1.2, 1.6), cpuStarvation(1.25, 1.62)]).answer).toBe('illegal')
    expect(checked([cpuStarvation(0, 1)]).answer).toBe('illegal')
    expect(checked([cpuStarvation(0, 1)]).measures.consistency.lostWrites).toBe(1)
    expect(checked([cpuStarvation(1.2, 1.7)]).measures.consistency.lostWrites).toBeNull()
  })

  test.each([
    ['applies every addition twice', 'illegal', (sum: number) => 2 * sum],
    ['goes below zero', 'illegal', () => -1],
    ['has not received any addition', 'unknown', () => 0],
  ])('a counter that %s is %s', (_, answer, valueOf) => {
    const correct = correctProgram()
    const nodes = nodesReplyingWith((operation, node) => {
      const reply = correct(operation, node)
      return operation.f === 'read' && reply?.kind === 'done' ? done(valueOf(Number(reply.value))) : reply
    })
    const { checked } = virtualRun({ workload: 'g-counter', nodeCount: 1, ...shortRun }, nodes)
    expect(checked().answer).toBe('illegal')
    expect(checked([cpuStarvation(1, 4)]).answer).toBe(answer)
  })

  test('a timeout is unknown, but a wrong reply stays a violation', () => {
    const answerOf = (reply: Reply | null) =>
      virtualRun(
        { workload: 'echo', availability: 1, ...shortRun },
        correctExcept((_, node) => (node === 'n1' ? reply : undefined)),
      ).checked([cpuStarvation(1, 4)]).answer
    expect([answerOf(null), answerOf(done('other'))]).toEqual(['unknown', 'illegal'])
  })
})
