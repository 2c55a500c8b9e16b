import { afterEach, expect, test, vi } from 'vitest'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { textFor, verbatim } from '../../../../src/core/text/catalogue-text.ts'
import { formatHeadline } from '../../../../src/core/narrative/result/result-text.ts'
import { summarizeRun } from '../../../../src/core/narrative/run-summary.ts'
import { summaryEvents } from '../../../../src/core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../../../src/core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import type { SystemFactory } from '../../../../src/tools/systems/drivers/external-run.ts'
import type { PushEffects } from '../../../../src/tools/systems/drivers/external-system.ts'
import { runExternal } from '../../../../src/tools/systems/drivers/run-external.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { runExperiment } from '../../../../src/host/run/run-experiment.ts'

afterEach(() => void vi.useRealTimers())

function experimentWith(change: object = {}): Experiment {
  const workload = { kind: 'kv', clients: 2, ratePerSecond: 200, mix: { read: 50 } }
  return validExperiment({
    name: 'x',
    protocol: 'maelstrom',
    nodes: 2,
    durationSeconds: 0.2,
    checks: ['linearizable'],
    workload,
    ...change,
  })
}

/** Returns a system that answers every read with null, and logs its starts and signals. */
function emptyStore(calls: string[], pushes: PushEffects[] = []): SystemFactory {
  const current = new Map<string, PushEffects>()
  return () => ({
    async start(node, push) {
      calls.push(`start ${node}`)
      current.set(node, push)
      pushes.push(push)
    },
    input(node, input) {
      if (input.kind !== 'requested') return
      current.get(node)!([
        { kind: 'reply', client: input.client, seq: input.seq, reply: { kind: 'done', value: null } },
      ])
    },
    signal: async (node, signalName) => void calls.push(`${signalName} ${node}`),
    close: async () => void calls.push('close'),
  })
}

/** Runs the experiment on a fake clock. With a real clock, a stall would make all events due at once. */
async function traceOf(experiment: Experiment, create: SystemFactory): Promise<TraceEvent[]> {
  vi.useFakeTimers().setTimerTickMode('nextTimerAsync')
  const trace: TraceEvent[] = []
  await runExternal(experiment, create, { take: (events) => trace.push(...events), shorten() {} }, {})
  return trace
}

test('faults become signals and starts, in order', async () => {
  const calls: string[] = []
  const faults = [
    { kind: 'pause', target: 'n2', atMs: 20, untilMs: 50 },
    { kind: 'crash', target: 'n2', atMs: 80, untilMs: 120 },
  ]
  const experiment = experimentWith({ faults })
  const trace = await traceOf(experiment, emptyStore(calls))
  expect(calls).toEqual(['start n1', 'start n2', 'pause n2', 'resume n2', 'kill n2', 'start n2', 'close'])
  expect(checkRun(experiment, trace).verdicts).toMatchObject([{ check: 'linearizable', answer: 'ok' }])
})

test('the output of a killed incarnation is ignored', async () => {
  const pushes: PushEffects[] = []
  const store = emptyStore([], pushes)
  const create: SystemFactory = (context) => {
    const system = store(context)
    return {
      ...system,
      async start(node, push) {
        pushes[1]?.([{ kind: 'note', note: { kind: 'late' } }])
        await system.start(node, push)
      },
    }
  }
  const faults = [{ kind: 'crash', target: 'n2', atMs: 20, untilMs: 40 }]
  const trace = await traceOf(experimentWith({ faults }), create)
  expect(pushes).toHaveLength(3)
  expect(trace.filter(({ kind }) => kind === 'noted')).toEqual([])
})

test('a restarted node that asks a peer before it is ready gets the answer, but no requests', async () => {
  const inputsBeforeReady: string[] = []
  const create: SystemFactory = (context) => {
    const pushes: PushEffects[] = []
    const store = emptyStore([], pushes)(context)
    let becomeReady: (() => void) | null = null
    return {
      ...store,
      async start(node, push) {
        await store.start(node, push)
        if (pushes.length < 3) return
        push([{ kind: 'send', to: 'n1', message: { type: 'sync' } }])
        await new Promise<void>((resolve) => (becomeReady = resolve))
        becomeReady = null
        push([{ kind: 'note', note: { kind: 'ready' } }])
      },
      input(node, input) {
        if (node === 'n2' && becomeReady !== null) inputsBeforeReady.push(input.kind)
        if (input.kind !== 'received') store.input(node, input)
        else if (node === 'n2') becomeReady?.()
        else setTimeout(() => pushes[0]!([{ kind: 'send', to: 'n2', message: { type: 'sync_ok' } }]), 60)
      },
    }
  }
  const faults = [{ kind: 'crash', target: 'n2', atMs: 20, untilMs: 40 }]
  const workload = {
    kind: 'kv',
    clients: 2,
    ratePerSecond: 200,
    targeting: 'home',
    mix: { read: 50 },
  }
  const trace = await traceOf(experimentWith({ faults, workload }), create)
  const readyAt = trace.findIndex((event) => event.kind === 'noted' && event.note.kind === 'ready')
  const restartedAt = trace.findLastIndex(({ kind }) => kind === 'started')
  expect(inputsBeforeReady).toEqual(['received'])
  expect(trace.slice(restartedAt, readyAt)).toContainEqual(
    expect.objectContaining({ kind: 'delivered', from: 'c2', to: 'n2' }),
  )
})

test('an aborted run passes no check', async () => {
  const experiment = experimentWith({ faults: [{ kind: 'pause', target: 'n2', atMs: 100, untilMs: null }] })
  const trace = await traceOf(experiment, (context) => ({
    ...emptyStore([])(context),
    signal: async (node) => context.abort(node, verbatim('It broke.')),
  }))
  expect(checkRun(experiment, trace).verdicts).toMatchObject([
    { answer: 'unknown', sentence: { key: 'external.aborted' } },
  ])
})

test('the headline of an aborted run gives the reason, without the last lines', async () => {
  const reason = textFor('process.withLastLines', {
    problem: textFor('process.nodeProblem', {
      node: 'n1',
      problem: textFor('process.exitedWithCode', { code: 7 }),
    }),
    lines: '\n  panic',
  })
  const experiment = experimentWith()
  const trace = await traceOf(experiment, (context) => ({
    ...emptyStore([])(context),
    start: async () => context.abort('n1', reason),
  }))
  const events = summaryEvents(protocolInfoOf(experiment), trace)
  const { result } = summarizeRun({
    ...checkRun(experiment, trace),
    experiment,
    moveRows: [],
    narratedEvents: events,
    endUs: 0,
    history: () => [],
  })
  expect(formatHeadline(result, 'en')).toContain(
    'Unknown. The run was aborted. Node n1 exited with code 7. Served?',
  )
  expect(formatHeadline(result, 'zh-CN')).toContain('运行已中止。节点 n1 已退出，退出码为 7。得到服务了吗？')
})

test('the command in an experiment is not used', async () => {
  const experiment = experimentWith({ launched: `${process.execPath} --version` })
  await expect(runExperiment(experiment)).rejects.toThrow(
    'A command or endpoint in a file or link is never used',
  )
})

test.each([
  [{ driver: 'simulated' }, 'driver: maelstrom runs as real processes'],
  [{ protocol: 'raft', nodes: 3, driver: 'external' }, 'driver: "external" is only for'],
  [
    { faults: [{ kind: 'wipe', target: 'n1', atMs: 0, untilMs: null }] },
    'faults[0].kind: "wipe" cannot be injected',
  ],
  [
    { storm: { kinds: ['clock'], meanIntervalMs: 9, meanDurationMs: 9 } },
    'storm.kinds[0]: "clock" cannot be injected',
  ],
  [{ deeds: [{ kind: 'fire', node: 'n1', timer: 't', atMs: 0 }] }, 'deeds[0].kind: "fire" is not available'],
  [{ detector: { kind: 'phi' } }, 'detector: not available for maelstrom'],
])('%j is refused with the reason', (change, reason) => {
  expect(() => experimentWith(change)).toThrow(reason)
})
