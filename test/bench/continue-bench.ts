import { once } from 'node:events'
import type { SessionState } from '../../src/contract/session.ts'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import type { HostMemory } from './heap-probe.ts'
import { callApi, startApp, type AppProcess } from './lab-process.ts'

const probe = new URL('heap-probe.ts', import.meta.url).href
const sandbox = sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox' })

/** Continuing the Raft sandbox: its time against that of a start, and what many continuations leave behind. */
export async function continueBench(
  report: (figure: Figure) => void,
  { minutes = 10, rounds = 3, continuations = 30 } = {},
): Promise<void> {
  const app = startApp(undefined, ['--expose-gc', '--import', probe])
  try {
    const address = await app.address
    const call = <T>(channel: string, ...parameters: unknown[]): Promise<T> =>
      callApi(address, channel, parameters) as Promise<T>
    const continueAt = async (id: string, atUs: number): Promise<string> =>
      (await call<{ session: SessionState }>('runs.branch', id, atUs, {}, {})).session.runId
    // The minutes before the moment are simulated, which gives as many events to replay and to copy.
    const id = await call<string>(
      'runs.carryOut',
      { ...sandbox, driver: 'simulated', durationSeconds: minutes * 60 + 1 },
      null,
    )
    const timesMs = { start: [] as number[], saved: [] as number[], running: [] as number[] }
    for (let round = 0; round < rounds; round++) {
      await timed(timesMs.start, async () => {
        await call('session.start', sandbox)
        // The cluster answers once it has started.
        await call('session.underWay')
      })
      await call('session.discard')
      const running = await timed(timesMs.saved, () => continueAt(id, minutes * 60_000_000))
      await timed(timesMs.running, () => continueAt(running, minutes * 60_000_000))
      await call('session.discard')
    }
    const medianOf = (kind: keyof typeof timesMs): number => quantile(sortAscending(timesMs[kind]), 0.5)
    for (const kind of ['saved', 'running'] as const)
      report({
        name: `continuing a ${kind} run at minute ${minutes}`,
        value: medianOf(kind) / medianOf('start'),
        unit: '× a start',
        limit: { is: 'below', value: kind === 'saved' ? 4.5 : 9 },
        detail: `${numberText(medianOf(kind))} ms against ${numberText(medianOf('start'))} ms`,
      })

    let runId = await continueAt(id, 10_000_000)
    const first = await usageOf(app)
    for (let count = 1; count < continuations; count++) runId = await continueAt(runId, 10_000_000)
    const last = await usageOf(app)
    for (const [kind, max] of [
      ['threads', 1.01],
      ['heap MiB', 1.3],
      ['resident MiB', 1.3],
    ] as const)
      report({
        name: `${kind} after ${continuations} continuations`,
        value: last[kind] / first[kind],
        unit: '× after one',
        limit: { is: 'below', value: max },
        detail: `${numberText(first[kind])}, then ${numberText(last[kind])}`,
      })
  } finally {
    await app.end()
  }
}

async function timed<T>(timesMs: number[], work: () => Promise<T>): Promise<T> {
  const fromMs = performance.now()
  const result = await work()
  timesMs.push(performance.now() - fromMs)
  return result
}

async function usageOf(app: AppProcess): Promise<Record<'threads' | 'heap MiB' | 'resident MiB', number>> {
  // The threads of a paused run do not answer.
  await callApi(await app.address, 'session.resume', [])
  app.process.send('measure')
  const [{ threads, residentBytes }] = (await once(app.process, 'message')) as [HostMemory]
  const heapBytes = threads.reduce((sum, { bytes }) => sum + bytes, 0)
  return { threads: threads.length, 'heap MiB': heapBytes / 2 ** 20, 'resident MiB': residentBytes / 2 ** 20 }
}
