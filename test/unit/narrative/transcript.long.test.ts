import { describe, expect, test } from 'vitest'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { textbookCluster, textbookSandbox } from '../../../src/core/experiment/sandbox.ts'
import { SimulatedAttempt } from '../../../src/core/lab/incident/simulate-way.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { isOwnRequest, type Intervention } from '../../../src/core/model/intervention.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import {
  briefRows,
  fitting,
  type Transcript,
  type TranscriptQuery,
} from '../../../src/core/transcript/transcript.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { loadCode } from '../../../src/drivers/code/load-code.ts'
import { TranscriptReader, transcriptRowsMax } from '../../../src/host/replay/run-transcript.ts'
import { breadth, everyNth } from '../../soak.ts'
import { randomSandbox } from '../../storm/statements/random-user.ts'
import { loadProtocolCode } from '../code/sources.ts'
import { incidentIds, incidentOf } from '../lab/incident/incidents.ts'
import { rowText, traceUntil, writtenRun } from './transcribed.ts'

const crash = (target: string, atMs: number, untilMs: number | null = null): Fault => ({
  kind: 'crash',
  target,
  atMs,
  untilMs,
})
const send = (client: string, node: string, operation: Operation, atMs: number): Intervention => ({
  kind: 'ask',
  client,
  node,
  operation,
  atMs,
  byUser: true,
  once: true,
})
const drop = (type: string, to: string, atMs: number): Intervention => ({
  kind: 'intercept',
  next: { type, to },
  how: { kind: 'drop' },
  atMs,
})
const quiet: Intervention = { kind: 'traffic', ratePerSecond: 0, atMs: 0 }
const n1Leads: Intervention = { kind: 'fire', node: 'n1', timer: 'election', atMs: 1 }

function transcriptOf(
  protocol: string,
  { faults = [], ...rest }: Partial<Experiment>,
  atMs: number,
  query: Partial<TranscriptQuery> = {},
): Promise<Transcript> {
  const cluster = textbookCluster(protocol)
  const experiment: Experiment = {
    ...cluster,
    driver: 'simulated',
    durationSeconds: 3600,
    faults: [...cluster.faults, ...faults],
    ...rest,
  }
  return new TranscriptReader().read(writtenRun(experiment, traceUntil(experiment, atMs * 1000)), {
    timeUs: atMs * 1000,
    ...query,
  })
}

/** As many rows as a small window has room for. */
const keyRows = ({ rows }: Transcript): string => fitting(rows, 8).map(rowText).join('\n')

describe('The key rows, long after the last move,', () => {
  test('say why Raft overwrites a write that only a crashed leader has stored', async () => {
    const write = send('u1', 'n1', { f: 'write', key: 'room', value: 101 }, 4000)
    const deeds = [n1Leads, write, ...['n2', 'n3', 'n4', 'n5'].map((to) => drop('AppendEntries', to, 4000))]
    const transcript = await transcriptOf(
      'raft',
      { deeds: [quiet, ...deeds], faults: [crash('n1', 4050, 9000)] },
      12_000,
    )
    expect(keyRows(transcript)).toMatch(
      /write room 101.*~n2 ~n3 ~n4 ~n5.*crash of n1.*so I lead term.*n1 restarts.*The leader’s log wins/s,
    )
    const brief = briefRows(transcript.rows.map((row) => ({ row, weight: row.weight })))
    expect(brief.map(({ row }) => rowText(row)).join()).toContain('My entry 2 is from term 1')
  })

  test('say why a Paxos proposer adopts another value', async () => {
    const propose = (value: string): Operation => ({ f: 'propose', key: 'colour', value })
    const deeds = [
      quiet,
      send('u1', 'n1', propose('blue'), 2000),
      drop('Accept', 'n4', 2010),
      drop('Accept', 'n5', 2010),
      send('u2', 'n2', propose('red'), 2200),
    ]
    const transcript = await transcriptOf(
      'paxos',
      { deeds, faults: [crash('n1', 2150), crash('n5', 2150)] },
      5000,
    )
    expect(keyRows(transcript)).toMatch(
      /n1 → n3 ~n4 ~n5: .*crash of n1 and n5.*"red".*So I propose "blue".*The result is "blue"/s,
    )
  })

  test('say how a participant of two-phase commit learns the decision without its coordinator', async () => {
    const deeds = [
      quiet,
      send('u1', 'n1', { f: 'transfer', from: 'a1', to: 'a2', amount: 7 }, 2000),
      drop('Commit', 'n2', 2000),
    ]
    const transcript = await transcriptOf('two-phase-commit', { deeds, faults: [crash('n1', 2120)] }, 5000)
    expect(keyRows(transcript)).toMatch(/n1 → ~n2 n3: .*crash of n1.*I keep my lock.*n2 learns from n3/s)
    expect(transcript.rows.filter(({ marks }) => marks[0]?.type === 'Ack').map(({ from }) => from)).toEqual([
      ['n3'],
      ['n2'],
    ])
  })

  test('strike out no node for a heartbeat that it still gets from a listed sender', async () => {
    const faults: Fault[] = [
      { kind: 'partition', shape: 'isolate', target: 'n3', clients: 'home', atMs: 500, untilMs: null },
    ]
    const { rows } = await transcriptOf('membership', { faults, deeds: [quiet] }, 1500)
    const { from, missed } = rows.find(({ kind }) => kind === 'message')!
    expect([from, missed]).toContainEqual(['n3'])
  })

  test('say whom each voter of a split vote answers', async () => {
    const timeouts = ['n2', 'n3', 'n4'].map((node, i) => ({ ...n1Leads, node, atMs: 50 + i }))
    const run = { deeds: [quiet, ...timeouts], faults: [crash('n1', 40)] }
    const rows = fitting((await transcriptOf('raft', run, 2000)).rows, 8)
    const refusal = rows.find((row) => rowText(row).includes('No:'))
    expect(refusal?.aside?.values.askers).toMatch(/^n[234]$/)
    expect(refusal!.from).not.toContain(refusal!.aside!.values.askers)
  })

  test('keep the election while the traffic goes on', async () => {
    const run = { faults: [crash('leader', 2000)] }
    const [early, late] = [await transcriptOf('raft', run, 4000), await transcriptOf('raft', run, 12_000)]
    expect(keyRows(early)).toMatch(/crash of.*not heard from a leader.*so I lead term/s)
    expect(keyRows(late)).toBe(keyRows(early))
  })
})

describe('The brief list', () => {
  const brief = ({ rows }: Transcript) =>
    briefRows(rows.map((row) => ({ row, weight: row.weight }))).map(({ row }) => row)

  test.for(['raft', 'two-phase-commit', 'dynamo'])('of a healthy %s cluster has a few rows', async (id) => {
    expect([2, 3, 4]).toContain(brief(await transcriptOf(id, {}, 3900)).length)
  })

  test('has the move, the waiting request and the new leader, and marks no other request', async () => {
    const ask = (client: string, value: number, atMs: number): Intervention => ({
      kind: 'ask',
      client,
      node: 'n1',
      operation: { f: 'write', key: 'x', value },
      atMs,
    })
    const run: Partial<Experiment> = {
      deeds: [quiet, n1Leads, ask('c2', 7, 1010), ask('c1', 8, 1020)],
      faults: [
        { kind: 'partition', shape: 'isolate', target: 'n1', clients: 'all', atMs: 1000, untilMs: null },
      ],
    }
    const invoked = traceUntil(
      { ...textbookCluster('raft'), driver: 'simulated', ...run },
      1_100_000,
    ).findLast((event) => event.kind === 'invoked')!
    const rows = brief(await transcriptOf('raft', run, 2500, { waiting: { client: 'c1', seq: invoked.op } }))
    expect(rows.map(rowText).join('\n')).toMatch(/isolating n1.*write x 8.*so I lead term/s)
    const waiting = rows.filter(({ isWaiting }) => isWaiting)
    expect(waiting.filter(({ kind }) => kind === 'request').map(({ from }) => from)).toEqual([['c1']])
    const others = rows.filter(({ isWaiting }) => !isWaiting).map(rowText)
    expect(others.join('\n')).toMatch(/^.*times out\n.*term 1\.\n.*isolating n1\n.*term 2\.$/)
    expect((await transcriptOf('raft', run, 2500)).rows.filter(({ isWaiting }) => isWaiting)).toEqual([])
  })
})

test('A finished run has the rows of its last moment, without the final healing', async () => {
  const faults: Fault[] = [
    crash('n2', 500),
    { kind: 'partition', shape: 'isolate', target: 'n3', clients: 'home', atMs: 600, untilMs: null },
  ]
  const running = await transcriptOf('raft', { faults }, 1999.999)
  const saved = await transcriptOf('raft', { faults, durationSeconds: 2 }, 3000)
  expect(saved.rows.map(rowText)).toEqual(running.rows.map(rowText))
  expect([running.endedUs, saved.endedUs]).toEqual([null, 1_999_999])
})

test('A paused receiver is marked until it resumes', async () => {
  const faults: Fault[] = [{ kind: 'pause', target: 'n1', atMs: 500, untilMs: 2500 }]
  const pausedAt = async (atMs: number) =>
    (await transcriptOf('raft', { faults, deeds: [quiet, n1Leads] }, atMs)).rows.findLast(
      ({ marks }) => marks[0]?.type === 'RequestVote',
    )!.paused
  expect([await pausedAt(2400), await pausedAt(2600)]).toEqual([['n1'], []])
})

test.for(['two-phase-commit', 'three-phase-commit'])(
  'In %s, a read blames only the silent node',
  async (id) => {
    const deeds = [quiet, send('u1', 'n1', { f: 'read-balances' }, 600)]
    const { rows } = await transcriptOf(id, { deeds, faults: [crash('n3', 500)] }, 1500)
    expect(rows.map(rowText).find((row) => row.includes('came from'))).toContain('No balance came from n3 in')
  },
)

test('A reason names the client that it answers, unless that is the user', async () => {
  const operation: Operation = { f: 'write', key: 'k1', value: 1 }
  const asides = async (deed: Intervention) =>
    (await transcriptOf('dynamo', { deeds: [quiet, deed], faults: [crash('n3', 500)] }, 2500)).rows
      .filter((row) => rowText(row).includes('I tell the client'))
      .map(({ aside }) => aside?.values.askers)
  expect(await asides({ kind: 'ask', client: 'c2', node: 'n2', operation, atMs: 510 })).toEqual(['c2'])
  expect(await asides(send('u1', 'n2', operation, 510))).toEqual([undefined])
})

test.for(['lease-lock', 'consensus-lock'])('No counter of the %s sandbox is named like a client', (id) => {
  const keys = traceUntil({ ...textbookSandbox(id), driver: 'simulated' }, 2_000_000).flatMap((event) =>
    event.kind === 'invoked' && 'key' in event.operation ? event.operation.key : [],
  )
  expect(new Set(keys)).toEqual(new Set(['k1']))
})

describe('A row with several nodes', () => {
  test('has the requests of one candidate', async () => {
    const deeds = [quiet, ...['n2', 'n3'].map((node) => ({ ...n1Leads, node }))]
    const { rows } = await transcriptOf('raft', { deeds }, 100)
    expect(
      rows
        .filter(({ marks }) => marks[0]?.type === 'RequestVote')
        .map(({ from, to }) => [from, to])
        .sort(([a], [b]) => a![0]!.localeCompare(b![0]!)),
    ).toEqual([
      [['n2'], ['n1', 'n3', 'n4', 'n5']],
      [['n3'], ['n1', 'n2', 'n4', 'n5']],
    ])
  })

  test('has no stand-in that was asked later', async () => {
    const deeds = [quiet, send('u1', 'n1', { f: 'write', key: 'k1', value: 1 }, 510)]
    const { rows } = await transcriptOf('dynamo', { deeds, faults: [crash('n3', 500)] }, 1400)
    expect(rows.filter(({ marks }) => marks[0]?.type === 'Store').map(({ to }) => to)).toEqual([
      ['n3', 'n4'],
      ['n5'],
    ])
  })

  test('has none that only passes the message on', async () => {
    const { rows } = await transcriptOf('consensus-lock', { faults: [crash('leader', 2000)] }, 4000)
    const askers = rows.filter(({ marks }) => marks[0]?.type === 'Ask').flatMap(({ from }) => from)
    expect(askers.length).toBeGreaterThan(0)
    expect(askers.filter((node) => !['n5', 'n6'].includes(node))).toEqual([])
  })
})

describe('The list is bounded, and says what it leaves out:', () => {
  test('an election that never ends', async () => {
    const faults = ['n1', 'n2', 'n3'].map((node) => crash(node, 1000))
    const { rows, endedUs } = await transcriptOf('raft', { faults, deeds: [n1Leads] }, 30_000)
    expect(rows.length).toBeLessThan(40)
    expect(rows.findLast(({ marks }) => marks[0]?.type === 'RequestVote')!.repeats).toBeGreaterThan(5)
    expect(endedUs).toBe(16_000_000)
  })

  test('20 nodes', async () => {
    const { rows } = await transcriptOf('membership', { nodes: 20, faults: [crash('n1', 500)] }, 1500)
    expect(rows.find((row) => rowText(row).includes('suspect'))!.from).toHaveLength(19)
    expect(rows.length).toBeLessThan(10)
  })

  test('1,000 requests a second', async () => {
    const workload = { ...textbookCluster('raft').workload, clients: 50, ratePerSecond: 1000 }
    expect(await transcriptOf('raft', { workload }, 900)).toMatchObject({ rows: [], onlyMoves: true })
    const transcript = await transcriptOf('raft', { workload, faults: [crash('leader', 1500)] }, 3000)
    expect(keyRows(transcript)).toMatch(/crash of.*(so I lead|leader) .*term 2/s)
    expect(transcript.rows.length).toBeLessThan(40)
  })

  test('a light recording', async () => {
    const transcript = await transcriptOf(
      'raft',
      { recording: 'light', faults: [crash('leader', 1500)] },
      3000,
    )
    expect(transcript.limit).toBe('light')
    expect(keyRows(transcript)).toMatch(/crash of.*leader/s)
  })

  test('a user’s own protocol, with 500 characters in a value', async () => {
    const code = await loadProtocolCode(`export default {
      name: 'mine', nodes: [3], faults: [], workload: 'register', init: () => ({}), onMessage() {},
      onRequest(ctx, _, request) {
        for (const to of ['n2', 'n3']) ctx.send(to, { type: 'Copy' })
        ctx.reply(request, null)
      },
    }`)
    const write = send('u1', 'n1', { f: 'write', key: 'x', value: 'v'.repeat(500) }, 200)
    const experiment = { ...codeExperiment(code), faults: [crash('n3', 100)], deeds: [quiet, write] }
    await loadCode(experiment)
    const run = writtenRun(experiment, traceUntil(experiment, 500_000))
    expect(keyRows(await new TranscriptReader().read(run, { timeUs: 500_000 }))).toMatch(
      /crash of n3.*write x "v+.*n1 → n2 ~n3: Copy.*Done/s,
    )
  })

  test('an hour’s run, which is not read beyond its last move’s consequences', async () => {
    const experiment: Experiment = {
      ...textbookCluster('two-phase-commit'),
      driver: 'simulated',
      durationSeconds: 3600,
      faults: [crash('n2', 100)],
      deeds: [quiet],
    }
    const events = traceUntil(experiment, 20_000_000)
    events.push({ kind: 'paced', speed: 1, seq: events.length + 1, timeUs: 1_800_000_000 })
    const [reader, run] = [new TranscriptReader(), writtenRun(experiment, events)]
    const early = await reader.read(run, { timeUs: 20_000_000 })
    const after = (seq: number): never[] => (seq < events.length ? expect.unreachable() : [])
    expect(await reader.read({ ...run, after }, { timeUs: 3_599_000_000 })).toEqual({
      ...early,
      endedUs: 15_100_000,
    })
  })

  test('a long series of moves', async () => {
    const faults = Array.from({ length: 14 }, (_, i) => crash('leader', 1000 * (i + 1), 1000 * (i + 1) + 900))
    const { rows, omitted } = await transcriptOf('raft', { faults }, 12_500)
    expect([rows.length, omitted > 0]).toEqual([transcriptRowsMax, true])
  })
})

test.for(
  Array.from(
    { length: breadth(8, 320) },
    (_, seed) => [seed, protocolInfos[seed % protocolInfos.length]!.id] as const,
  ),
)(
  'Under random user %i of %s, the rows are true to the trace, however it is read',
  async ([seed, protocol]) => {
    const experiment = randomSandbox(seed, protocol)
    const endUs = Math.floor(experiment.durationSeconds * 1_000_000) - 1
    const events = traceUntil(experiment, endUs)
    const following = new TranscriptReader()
    const listed = new Set<number>()
    const moments = [
      ...Array.from({ length: Math.floor(endUs / 400_000) }, (_, i) => (i + 1) * 400_000),
      endUs,
    ]
    const seen: Transcript[] = []
    for (const timeUs of moments) {
      const past = events.filter((event) => event.timeUs <= timeUs)
      const transcript = await following.read(writtenRun(experiment, past), { timeUs })
      seen.push(transcript)
      const seqs = transcript.rows.map(({ seq }) => seq)
      expect([seqs, transcript.limit]).toEqual([seqs.toSorted((a, b) => a - b), null])
      const delivered = new Set(past.flatMap((event) => (event.kind === 'delivered' ? event.id : [])))
      for (const { seq, timeUs: rowUs, kind, marks, missed, from } of transcript.rows) {
        const event = past[seq - 1]!
        listed.add(seq)
        expect(event.timeUs).toBe(rowUs)
        if (kind === 'reason')
          expect(from).toContain('node' in event ? event.node : 'to' in event && event.to)
        for (const { id, to, type, ...mark } of marks) {
          expect(past[mark.seq - 1]).toMatchObject({
            kind: 'sent',
            id,
            from: mark.from,
            to,
            message: { type },
          })
          expect([mark.fate === 'delivered', delivered.has(id) && missed.includes(to)]).toEqual([
            delivered.has(id),
            false,
          ])
        }
      }
    }
    const own = events.filter((event) =>
      event.kind === 'intervened'
        ? isOwnRequest(event.deed)
        : event.kind === 'completed' && event.client.startsWith('u'),
    )
    expect(own.filter(({ seq }) => !listed.has(seq))).toEqual([])
    const saved = new TranscriptReader()
    for (const timeUs of moments.toReversed())
      expect(await saved.read(writtenRun(experiment, events), { timeUs })).toEqual(seen.pop())
  },
)

test.for(everyNth(6, incidentIds))('The transcript of the incident %s names no fault', async (id) => {
  const step = incidentOf(id)
  const attempt = new SimulatedAttempt(step)
  attempt.wait(500)
  const { experiment, events } = attempt.finish()
  const run = writtenRun(experiment, events)
  async function revealing(reader: TranscriptReader): Promise<string[]> {
    const found: string[] = []
    for (let timeUs = 500_000; timeUs <= 1000 * (step.incident.calledAtMs + 500); timeUs += 500_000)
      for (const row of (await reader.read(run, { timeUs })).rows)
        if ('fault' in events[row.seq - 1]! || /"key":"fault\.|"fate":"(cut|hand)"/.test(JSON.stringify(row)))
          found.push(rowText(row))
    return found
  }
  expect(await revealing(new TranscriptReader({}, true))).toEqual([])
  expect(await revealing(new TranscriptReader())).not.toEqual([])
})
