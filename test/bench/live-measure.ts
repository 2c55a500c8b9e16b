import type { TraceEvent } from '../../src/core/trace/event.ts'
import { withCluster, type BenchClusterSetup } from './bench-cluster.ts'
import { quantile, sortAscending } from './figure.ts'

export interface LiveResult {
  readonly perSecond: number
  readonly latenciesMs: readonly number[]
  readonly cpuUsPerOperation: number
}

/** The warm-up period, which covers the first election and JIT compilation and is not measured. */
const warmUpUs = 1_000_000

/** `p50 0.42 ms, p99 1.90 ms, 120 us CPU each` */
export function liveDetail({ latenciesMs, cpuUsPerOperation }: LiveResult): string {
  const ms = (fraction: number): string => `${quantile(latenciesMs, fraction).toFixed(2)} ms`
  return `p50 ${ms(0.5)}, p99 ${ms(0.99)}, ${cpuUsPerOperation.toFixed(0)} us CPU each`
}

/** Runs a cluster at full speed and measures throughput and latency after the warm-up. */
export async function measureLive(setup: BenchClusterSetup): Promise<LiveResult> {
  return withCluster(setup, async (cluster) => {
    const cpu = process.cpuUsage()
    const invokedUs = new Map<string, number>()
    const latenciesMs: number[] = []
    let completedCount = 0
    let lastUs = 0
    const onEvent = (event: TraceEvent): void => {
      if (event.kind === 'invoked') invokedUs.set(event.client, event.timeUs)
      if (event.kind !== 'completed' || event.outcome !== 'ok') return
      completedCount++
      if (event.timeUs < warmUpUs || event.timeUs > setup.seconds * 1_000_000) return
      lastUs = event.timeUs
      latenciesMs.push((event.timeUs - (invokedUs.get(event.client) ?? 0)) / 1000)
    }
    cluster.onFrame((frame) => frame.events.forEach(onEvent))
    await cluster.ended
    const { user, system } = process.cpuUsage(cpu)
    return {
      perSecond: latenciesMs.length / ((lastUs - warmUpUs) / 1_000_000),
      latenciesMs: sortAscending(latenciesMs),
      cpuUsPerOperation: (user + system) / completedCount,
    }
  })
}
