/** The state of the cluster while a trace is being read: who is up, who is linked, and who leads. */
import { isOwnClient, type Address, type NodeId } from '../../model/identity.ts'
import { withNewcomers, type Topology } from '../../model/settings/sites.ts'
import { faultsIn } from '../../moves/recorded.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { FaultReport } from '../measures.ts'
import { changesState, StateFold, type ClusterState, type StateSources } from './cluster-states.ts'
import { Connectivity } from './impairment.ts'

/** The facts that only the measures of a finished run know: which commands were refused, and when added nodes became members. */
export type Hindsight = Pick<StateSources, 'faults' | 'admitted'>

export class CurrentCluster {
  /** The events that have changed the state. */
  readonly events: TraceEvent[] = []
  readonly #deadlineUs: number
  readonly #reports: Map<string, FaultReport>
  readonly #admitted: StateSources['admitted']
  #admittedCount = 0
  #topology: Topology
  #fold: StateFold
  #state: ClusterState | null = null
  #links: { readonly impairments: ClusterState['impairments']; readonly connectivity: Connectivity } | null =
    null

  constructor(topology: Topology, deadlineUs: number, hindsight: Hindsight = { faults: [], admitted: [] }) {
    this.#topology = topology
    this.#deadlineUs = deadlineUs
    this.#reports = new Map(hindsight.faults.map((report) => [report.fault, report]))
    this.#admitted = hindsight.admitted.toSorted((a, b) => a.atUs - b.atUs)
    this.#fold = new StateFold(this.#reports, topology, deadlineUs)
  }

  /** The same object until something changes. Its times mean nothing. */
  get state(): ClusterState {
    return (this.#state ??= this.#fold.state(0, 0))
  }

  isDown(node: NodeId): boolean {
    return this.#fold.isDown(node)
  }

  /** Whether a partition lies between the two, in either direction. */
  isCut(a: Address, b: Address): boolean {
    const { impairments } = this.state
    if (this.#links?.impairments !== impairments) {
      const cuts = impairments.filter(({ fault }) => this.#reports.get(fault ?? '')?.kind === 'partition')
      this.#links = { impairments, connectivity: new Connectivity(cuts) }
    }
    return !this.#links.connectivity.areLinked(a, b)
  }

  observe(event: TraceEvent): void {
    while ((this.#admitted[this.#admittedCount]?.atUs ?? Infinity) <= event.timeUs)
      this.#admit(this.#admittedCount++)
    if (event.kind === 'intervened') {
      const { deed } = event
      if (deed.kind === 'ask' && isOwnClient(deed.client) && !this.#topology.homes.has(deed.client))
        this.#refold(withNewcomers(this.#topology, [deed]))
    }
    if (!changesState(event, true)) return
    if (event.kind === 'injected' && !this.#reports.has(event.fault))
      this.#reports.set(event.fault, faultsIn([event])[0]!)
    this.events.push(event)
    this.#fold.observe(event)
    this.#state = null
  }

  #admit(index: number): void {
    const { node, atUs } = this.#admitted[index]!
    this.#fold.observe({ kind: 'admitted', node, timeUs: atUs })
    this.#state = null
  }

  /** In a run that goes on, a client of the user's is unknown until it asks. The partitions in force then apply to it too. */
  #refold(topology: Topology): void {
    this.#topology = topology
    this.#fold = new StateFold(this.#reports, topology, this.#deadlineUs)
    for (const event of this.events) this.#fold.observe(event)
    this.#admittedCount = 0
    this.#state = null
  }
}
