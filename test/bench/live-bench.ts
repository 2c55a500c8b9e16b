import type { BenchClusterSetup } from './bench-cluster.ts'
import { ceilingFigure, measureCeiling, type Ceiling } from './ceiling.ts'
import { numberText, type Figure } from './figure.ts'
import { liveDetail, measureLive } from './live-measure.ts'

const seconds = 4

type Load = Pick<BenchClusterSetup, 'protocol' | 'nodes' | 'clients' | 'recording'>

const raft = { protocol: 'raft', nodes: 3 } as const

/** `minFraction` is the least throughput, as a fraction of the bare quorum's with as many writes in flight. */
const loads: readonly (readonly [load: Load, minFraction: number])[] = [
  [{ ...raft, clients: 1, recording: 'light' }, 0.22],
  [{ ...raft, clients: 1, recording: 'full' }, 0.25],
  [{ ...raft, clients: 64, recording: 'light' }, 0.15],
  [{ ...raft, clients: 64, recording: 'full' }, 0.1],
  [{ ...raft, clients: 256, recording: 'light' }, 0.11],
  [{ ...raft, nodes: 5, clients: 64, recording: 'light' }, 0.13],
  [{ protocol: 'multi-paxos', nodes: 3, clients: 64, recording: 'light' }, 0.14],
]

/** Measures the throughput of live clusters, as a fraction of a bare quorum's throughput in the same run. */
export async function liveBench(report: (figure: Figure) => void): Promise<void> {
  const ceilings = new Map<number, Ceiling>()
  for (const inFlight of new Set(loads.map(([{ clients }]) => clients))) {
    const ceiling = await measureCeiling(inFlight, 3)
    ceilings.set(inFlight, ceiling)
    report(ceilingFigure(ceiling))
  }
  for (const [load, minFraction] of loads) {
    const result = await measureLive({ ...load, ratePerSecond: null, seconds })
    const name = `${load.protocol}, ${load.nodes} nodes, ${load.clients} clients, ${load.recording}`
    report({
      name,
      value: result.perSecond / ceilings.get(load.clients)!.perSecond,
      unit: 'of the bare quorum',
      limit: { is: 'above', value: minFraction },
      detail: `${numberText(result.perSecond)} writes/s, ${liveDetail(result)}`,
    })
  }
}
