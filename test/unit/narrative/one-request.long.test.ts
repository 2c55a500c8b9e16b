import { describe, expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { userSandbox } from '../../../src/core/experiment/sandbox.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import type { AppendEntries } from '../../../src/core/protocol/raft/messages.ts'
import type { EventOf, TraceEvent } from '../../../src/core/trace/event.ts'
import { fitting } from '../../../src/core/transcript/transcript.ts'
import { TranscriptReader } from '../../../src/host/replay/run-transcript.ts'
import { traceUntil, writtenRun } from './transcribed.ts'

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)

/** The trace, and the transcript `laterMs` after the user's request to the leader or coordinator. */
async function afterRequest(cluster: Experiment, operation: Operation, atMs: number, laterMs = 400) {
  const ask = {
    kind: 'ask',
    client: 'u1',
    node: 'n1',
    roles: { n1: 'leader' },
    operation,
    atMs,
    byUser: true,
    once: true,
  } as const
  const experiment = { ...cluster, driver: 'simulated', deeds: [...(cluster.deeds ?? []), ask] } as const
  const timeUs = 1000 * (atMs + laterMs)
  const events = traceUntil(experiment, timeUs)
  const { rows } = await new TranscriptReader().read(writtenRun(experiment, events), { timeUs })
  const keysOf = (kind: string) => rows.flatMap((row) => (row.kind === kind ? row.text!.key : []))
  return {
    sent: events.filter((event) => event.kind === 'sent' && event.timeUs >= 1000 * atMs),
    rows,
    types: [...new Set(rows.flatMap(({ kind, marks }) => (kind === 'message' ? marks[0]!.type : [])))],
    reasons: keysOf('reason'),
    answers: keysOf('answer'),
  }
}

function has(sent: readonly TraceEvent[], field: string, value: unknown): TraceEvent[] {
  return sent.filter((event) => event.kind === 'sent' && Reflect.get(event.message, field) === value)
}

describe('In the sandbox of Raft,', () => {
  const write = { f: 'write', key: 'x', value: 42 } as const

  test('a write reads as request, copy, commit and answer, also if it overtakes a background entry', async () => {
    const sandbox = userSandbox('raft')
    const writesMs = traceUntil({ ...sandbox, driver: 'simulated' }, 4_000_000).flatMap((event) =>
      event.kind === 'invoked' && event.operation.f === 'write' && event.timeUs > 1e6
        ? Math.round(event.timeUs / 1000)
        : [],
    )
    let refusedCount = 0
    for (const atMs of writesMs.flatMap((ms) => [ms - 2, ms + 1, ms + 3])) {
      const { sent, rows, types, reasons, answers } = await afterRequest(sandbox, write, atMs)
      refusedCount += Math.sign(has(sent, 'success', false).length)
      expect({ types, reasons, answers }, `at ${atMs} ms`).toEqual({
        types: ['AppendEntries', 'AppendResponse'],
        reasons: ['reason.raft.committed'],
        answers: ['transcript.answer.done'],
      })
      expect(rows.filter(({ isOwn }) => !isOwn)).toEqual([])
    }
    expect(refusedCount).toBeGreaterThan(0)
  })

  test('the commit that is explained is that of the user’s entry, also if its copy first commits a background entry', async () => {
    const sandbox = userSandbox('raft')
    const backgroundMs = traceUntil({ ...sandbox, driver: 'simulated' }, 2_000_000).flatMap((event) =>
      event.kind === 'invoked' && event.operation.f === 'write' && event.timeUs > 1e6
        ? Math.round(event.timeUs / 1000)
        : [],
    )
    for (const atMs of backgroundMs.slice(0, 2).flatMap((ms) => upTo(12).map((i) => ms + 2 * i - 10))) {
      const { sent, rows } = await afterRequest(sandbox, write, atMs)
      const [own] = has(sent, 'type', 'AppendEntries').flatMap((event) => {
        const { prevIndex, entries } = (event as EventOf<'sent'>).message as AppendEntries
        return entries.flatMap((entry, i) => (Reflect.get(entry, 'client') === 'u1' ? prevIndex + 1 + i : []))
      })
      const explained = rows
        .filter(({ text }) => text?.key === 'reason.raft.committed')
        .map(({ text: { values } }) => values.index - values.earlier <= own && own <= values.index)
      expect(explained, `at ${atMs} ms`).toEqual([true])
    }
  })

  test('a refusal that a lost message has caused is listed', async () => {
    const drop = {
      kind: 'intercept',
      next: { type: 'AppendEntries' },
      how: { kind: 'drop' },
      atMs: 1700,
    } as const
    const { reasons } = await afterRequest({ ...userSandbox('raft'), deeds: [drop] }, write, 1780)
    expect(reasons).toContain('reason.raft.entryMissing')
  })
})

describe('In the sandbox of two-phase commit,', () => {
  const overdraft = { f: 'transfer', from: 'a1', to: 'a2', amount: 1000 } as const

  test('an abort reads the same whichever vote arrives first', async () => {
    const abortCounts = new Set<number>()
    for (const seed of upTo(10)) {
      const { sent, reasons, answers } = await afterRequest(
        { ...userSandbox('two-phase-commit'), seed },
        overdraft,
        1150,
      )
      abortCounts.add(has(sent, 'type', 'Abort').length)
      expect(reasons, `seed ${seed}`).toEqual(
        ['lacksFunds', 'oneNo', 'abortsLocally'].map((id) => `reason.commit.${id}`),
      )
      expect(answers).toEqual(['transcript.answer.aborted'])
    }
    expect(abortCounts).toContain(2)
  })

  test.each([2210, 2250])('a restart at %i ms ends with both participants out of doubt', async (untilMs) => {
    const sandbox = userSandbox('two-phase-commit')
    const crash = { kind: 'crash', target: 'n1', atMoment: 'decisionOnDisk', atMs: 1151, untilMs } as const
    const cluster = { ...sandbox, faults: [...sandbox.faults, crash] }
    const { rows, reasons } = await afterRequest(cluster, { ...overdraft, amount: 10 }, 1150, 1500)
    const lastRows = fitting(rows, 8).slice(-2)
    expect(lastRows.map(({ text }) => text?.key)).toEqual(upTo(2).map(() => 'two-phase-commit.note.resolved'))
    expect(new Set(lastRows.map(({ text }) => text?.values.node))).toEqual(new Set(['n2', 'n3']))
    for (const id of ['asksAround', 'uncertainToo'])
      expect(reasons.filter((key) => key === `reason.commit.${id}`)).toHaveLength(1)
  })

  test('a bug’s answer to the late vote is listed', async () => {
    const cluster = { ...userSandbox('two-phase-commit'), mutant: 'presumes-commit' }
    const { reasons } = await afterRequest(cluster, overdraft, 1150)
    expect(reasons).toContain('reason.commit.presumesCommit')
  })
})
