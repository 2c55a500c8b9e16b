import { beforeEach, describe, expect, test } from 'vitest'
import {
  createClient,
  isFinished,
  stepClient,
  type Client,
  type ClientEffect,
} from '../../../src/core/workload/client.ts'
import { prng } from '../../../src/core/base/prng.ts'
import { clientPolicyDefaults, type ClientPolicy } from '../../../src/core/workload/policy/client-policy.ts'
import { createPool } from '../../../src/core/workload/policy/client-pool.ts'
import type { Reply } from '../../../src/core/model/operation.ts'

let client: Client

function createTestClient(
  overrides: Partial<Client['settings']> = {},
  policies: Partial<ClientPolicy> = {},
): Client {
  const policy = { ...clientPolicyDefaults, timeoutMs: 0.1, giveUpMs: 0.3, ...policies }
  const settings = {
    id: 'c1',
    home: 'n1',
    nodes: ['n1', 'n2', 'n3'],
    thinkUs: { from: 0, to: 0 },
    sessions: true,
    replyQuorum: 1,
    broadcastsRequests: false,
    restUs: 0,
    targeting: 'any' as const,
    processes: 4,
    ...overrides,
  }
  const pool = createPool(policy, settings.nodes, prng(1, 'pool'))
  return createClient(settings, pool, 0, () => ({ f: 'write', key: 'x', value: 1 }))
}

const sentRequests = (effects: ClientEffect[]): string[] =>
  effects.flatMap((effect) => (effect.kind === 'ask' ? [`${effect.to}#${effect.seq}`] : []))
const completions = (effects: ClientEffect[]): string[] =>
  effects.flatMap((effect) => (effect.kind === 'completed' ? [`${effect.process} ${effect.outcome}`] : []))
const fire = (nowUs: number): ClientEffect[] => stepClient(client, { kind: 'fired', nowUs })
const reply = (answer: Reply, nowUs: number, from = 'n1'): ClientEffect[] =>
  stepClient(client, { kind: 'replied', nowUs, seq: client.seq, from, reply: answer })

beforeEach(() => {
  client = createTestClient()
  stepClient(client, { kind: 'started' })
})

describe('a client', () => {
  test('has one pending operation and sends the next after the reply', () => {
    expect(sentRequests(fire(0))).toEqual(['n1#1'])
    const next = reply({ kind: 'done', value: null }, 50)
    expect(completions(next)).toEqual(['0 ok'])
    expect(sentRequests(next)).toEqual(['n1#2'])
  })

  test('reports an unknown outcome when one node of a broadcast refuses the connection (PBFT seed 104)', () => {
    client = createTestClient({ broadcastsRequests: true, replyQuorum: 2 }, { retries: 0 })
    fire(0)
    expect(completions(stepClient(client, { kind: 'refused', nowUs: 10, seq: 1, node: 'n1' }))).toEqual([
      '0 info',
    ])
  })

  test('sends manually requested operations before generated ones, as soon as it is idle', () => {
    const invoked = (effects: ClientEffect[]): unknown[] =>
      effects.flatMap((effect) => (effect.kind === 'invoked' ? [effect.operation] : []))
    const prompt = (key: string): ClientEffect[] =>
      stepClient(client, { kind: 'prompted', nowUs: 0, operation: { f: 'read', key } })
    expect(invoked(prompt('first'))).toEqual([{ f: 'read', key: 'first' }])
    expect(prompt('second')).toEqual([])
    expect(invoked(reply({ kind: 'done', value: null }, 50))).toEqual([{ f: 'read', key: 'second' }])
    expect(invoked(reply({ kind: 'done', value: null }, 90))).toEqual([{ f: 'write', key: 'x', value: 1 }])
  })

  test.each([null, 7, {}, { kind: 'nonsense' }, { kind: 'done' }, { kind: 'rejected' }])(
    'ignores the malformed reply %j and retries after the timeout',
    (answer) => {
      fire(0)
      expect(reply(answer as unknown as Reply, 50)).toEqual([])
      expect(sentRequests(fire(100))).toEqual(['n2#1'])
    },
  )

  test('ignores a redirect to an unknown node', () => {
    fire(0)
    expect(sentRequests(reply({ kind: 'redirected', reason: 'ask n9', to: 'n9' }, 50))).toEqual([])
    expect(sentRequests(fire(100))).toEqual(['n2#1'])
  })

  test('retries another node with the same sequence number after a timeout, and finally reports an unknown outcome', () => {
    fire(0)
    expect(sentRequests(fire(100))).toEqual(['n2#1'])
    expect(sentRequests(fire(200))).toEqual(['n3#1'])
    const end = fire(300)
    expect(completions(end)).toEqual(['0 info'])
  })

  test('tries other nodes when it is repeatedly redirected to a node that is down', () => {
    client = createTestClient({}, { timeoutMs: 1_000, giveUpMs: 10_000 })
    // n1 redirects to n2, which is down; n3 would serve.
    const contacted = new Set<string>()
    for (let nowUs = 0; nowUs < 1_000_000 && !contacted.has('n3'); nowUs += 30_000) {
      fire(nowUs)
      for (let hops = 0; hops < 9 && client.pending !== null && !client.pending.waiting; hops++) {
        contacted.add(client.target)
        if (client.target === 'n1') reply({ kind: 'redirected', reason: 'ask n2', to: 'n2' }, nowUs)
        else if (client.target === 'n2')
          stepClient(client, { kind: 'refused', nowUs, seq: client.seq, node: 'n2' })
        else break
      }
    }
    expect([...contacted]).toEqual(['n1', 'n2', 'n3'])
  })

  test('returns to a node that had timed out when redirects keep pointing to it', () => {
    client = createTestClient({}, { timeoutMs: 1_000, giveUpMs: 10_000 })
    client.unreachable.add('n1')
    client.target = 'n2'
    // n2 redirects to n1, which has recovered, and n3 redirects to n2.
    const hints: { readonly [node: string]: string } = { n2: 'n1', n3: 'n2' }
    client.misses = client.settings.nodes.length
    for (let nowUs = 0; nowUs < 1_000_000 && client.target !== 'n1'; nowUs += 30_000) {
      fire(nowUs)
      reply({ kind: 'redirected', reason: 'not the leader', to: hints[client.target]! }, nowUs, client.target)
    }
    expect(client.target).toBe('n1')
  })

  test('continues under a new process number after an unknown outcome, as Jepsen does', () => {
    fire(0)
    fire(300)
    expect(client.process).toBe(4)
  })

  test('without sessions never retries a write that may have been applied', () => {
    client = createTestClient({ sessions: false })
    fire(0)
    const end = fire(100)
    expect(completions(end)).toEqual(['0 info'])
    expect(sentRequests(end)).toEqual(['n2#2'])
  })

  test('follows a redirect with the same sequence number', () => {
    fire(0)
    expect(sentRequests(reply({ kind: 'redirected', reason: 'not the leader', to: 'n3' }, 10))).toEqual([
      'n3#1',
    ])
    reply({ kind: 'done', value: null }, 20, 'n3')
    expect(client.target).toBe('n3')
  })

  test('backs off before retrying when no leader is known', () => {
    fire(0)
    const redirected = reply({ kind: 'redirected', reason: 'no leader', to: null }, 10)
    expect(sentRequests(redirected)).toEqual([])
    expect(redirected.some((effect) => effect.kind === 'setTimer')).toBe(true)
    expect(sentRequests(fire(20_010))).toEqual(['n2#1'])
  })

  test('reports a definite failure when every attempt was redirected', () => {
    fire(0)
    expect(completions(reply({ kind: 'redirected', reason: 'no leader', to: null }, 400))).toEqual(['0 fail'])
  })

  test('reports an unknown outcome when one attempt timed out', () => {
    fire(0)
    fire(100)
    expect(completions(reply({ kind: 'redirected', reason: 'no leader', to: null }, 400, 'n2'))).toEqual([
      '0 info',
    ])
  })

  test('moves to the next node after a connection reset, and treats the request as indeterminate', () => {
    fire(0)
    expect(sentRequests(stepClient(client, { kind: 'reset', nowUs: 10, node: 'n2' }))).toEqual([])
    stepClient(client, { kind: 'reset', nowUs: 10, node: 'n1' })
    expect(sentRequests(fire(20_000))).toEqual(['n2#1'])
    expect(completions(reply({ kind: 'redirected', reason: 'no leader', to: null }, 20_400, 'n2'))).toEqual([
      '0 info',
    ])
  })

  test('pinned to its home node never contacts another', () => {
    client = createTestClient({ targeting: 'home' })
    fire(0)
    expect(sentRequests(fire(100))).toEqual(['n1#1'])
    reply({ kind: 'redirected', reason: 'not the leader', to: 'n2' }, 110)
    expect(sentRequests(fire(30_000))).toEqual(['n1#1'])
  })

  test('ignores replies with another sequence number', () => {
    fire(0)
    expect(
      stepClient(client, {
        kind: 'replied',
        nowUs: 1,
        seq: 7,
        from: 'n1',
        reply: { kind: 'done', value: 3 },
      }),
    ).toEqual([])
  })

  test('finishes its pending operation, runs the final reads and then stops', () => {
    fire(0)
    expect(stepClient(client, { kind: 'finish', nowUs: 10, operations: [{ f: 'read', key: 'x' }] })).toEqual(
      [],
    )
    expect(sentRequests(reply({ kind: 'done', value: null }, 20))).toEqual(['n1#2'])
    expect(isFinished(client)).toBe(false)
    reply({ kind: 'done', value: 1 }, 30)
    expect(isFinished(client)).toBe(true)
  })

  test('waits for the quiet period and then sends its final reads to its home node', () => {
    client = createTestClient({ restUs: 500, home: 'n2' })
    fire(0)
    expect(sentRequests(reply({ kind: 'done', value: null }, 5, 'n3'))).toEqual(['n3#2'])
    stepClient(client, { kind: 'finish', nowUs: 10, operations: [{ f: 'read', key: 'x' }] })
    const idle = reply({ kind: 'done', value: null }, 20, 'n3')
    expect(idle.filter((effect) => effect.kind === 'setTimer')).toEqual([
      { kind: 'setTimer', fromUs: 490, toUs: 490 },
    ])
    expect(isFinished(client)).toBe(false)
    expect(sentRequests(fire(510))).toEqual(['n2#3'])
  })

  test('waits for a quorum of equal replies, broadcasts after a timeout, and counts each node once', () => {
    client = createTestClient({ replyQuorum: 2 })
    expect(sentRequests(fire(0))).toEqual(['n1#1'])
    expect(completions(reply({ kind: 'done', value: 1 }, 10))).toEqual([])
    expect(completions(reply({ kind: 'done', value: 1 }, 11))).toEqual([])
    expect(completions(reply({ kind: 'done', value: 2 }, 12, 'n2'))).toEqual([])
    expect(sentRequests(fire(100))).toEqual(['n1#1', 'n2#1', 'n3#1'])
    expect(completions(reply({ kind: 'done', value: 1 }, 110, 'n3'))).toEqual(['0 ok'])
  })

  test('broadcasts immediately when configured to', () => {
    client = createTestClient({ replyQuorum: 2, broadcastsRequests: true })
    expect(sentRequests(fire(0))).toEqual(['n1#1', 'n2#1', 'n3#1'])
  })
})

describe('the user’s request to a chosen node', () => {
  const send = (node?: string): ClientEffect[] =>
    stepClient(client, {
      kind: 'prompted',
      nowUs: 0,
      operation: { f: 'read', key: 'x' },
      node,
      byUser: true,
      once: true,
    })

  test('waits for the workload’s operation, and keeps its node', () => {
    fire(0)
    expect(send('n3')).toEqual([])
    expect(sentRequests(reply({ kind: 'done', value: null }, 50))).toEqual(['n3#2'])
  })

  test('follows no redirect, and the workload goes on at the home node', () => {
    send('n3')
    const next = reply({ kind: 'redirected', to: 'n2', reason: 'not the leader' }, 50, 'n3')
    expect([completions(next), sentRequests(next)]).toEqual([['0 fail'], ['n1#2']])
  })

  test('does not time out without `once`, as in 0.6.0', () => {
    stepClient(client, {
      kind: 'prompted',
      nowUs: 0,
      operation: { f: 'read', key: 'x' },
      node: 'n3',
      byUser: true,
    })
    expect(completions(fire(300))).toEqual([])
  })

  test('is given up after giveUpMs', () => {
    expect(send('n3').at(-1)).toEqual({ kind: 'setTimer', fromUs: 300, toUs: 300 })
    expect(completions(fire(300))).toEqual(['0 info'])
  })

  test('makes way for the user’s next request, unlike one to any node', () => {
    send('n3')
    const next = send()
    expect([completions(next), sentRequests(next)]).toEqual([['0 info'], ['n1#2']])
    expect(send('n2')).toEqual([])
  })
})
