/** Turns the kills of a `power-loss` fault into power losses: the node is stopped, killed, and loses its unsynced data. */
import { UserError } from '../../../../contract/user-error.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { withRedactedPaths, type SystemContext } from '../external-system.ts'
import { powerProbeOf, problemOf } from './power-probe.ts'
import { dropUnsynced, findUnsynced, syncFolder, type UnsyncedFile } from './unsynced-data.ts'

export interface PoweredNode {
  readonly id: NodeId
  readonly folder: string
  stopWatching(): void
  signal(what: 'kill'): Promise<number>
}

const stopMsMax = 10_000

export class PowerSupply {
  readonly #context: SystemContext
  /** The latest fault, if it is a power loss, with the targets that have not crashed yet. */
  #latest: { readonly fault: string; readonly targets: Set<NodeId> } | null = null
  /** For each node, its pending kills, oldest first: the id of a power loss, or null for another fault. */
  readonly #kills = new Map<NodeId, (string | null)[]>()
  /** The nodes that have been set up, each with the reason why its files could not be synced, or null. */
  readonly #setUp = new Map<NodeId, CatalogueText | null>()

  constructor(context: SystemContext) {
    this.#context = context
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'injected')
      this.#latest =
        event.faultKind === 'power-loss' ? { fault: event.fault, targets: new Set(event.targets) } : null
    else if (event.kind === 'started') this.#latest?.targets.delete(event.node)
    else if (event.kind === 'crashed') {
      const fault = this.#latest?.targets.delete(event.node) === true ? this.#latest.fault : null
      this.#kills.set(event.node, [...(this.#kills.get(event.node) ?? []), fault])
    }
  }

  /** The files of a node's first start count as durable, since an installation is long past when the power fails. */
  async onStarted({ id, folder }: PoweredNode): Promise<void> {
    if (this.#setUp.has(id) || (await powerProbeOf(this.#context.processes)).problem !== null) return
    this.#setUp.set(id, await syncFolder(folder).then(() => null, problemOf))
  }

  onWiped(node: NodeId): void {
    this.#setUp.delete(node)
  }

  /** Kills the node, whatever else fails. Returns the number of its processes. */
  async kill(node: PoweredNode): Promise<number> {
    const fault = this.#kills.get(node.id)?.shift() ?? null
    if (fault === null) return node.signal('kill')
    node.stopWatching()
    const found = this.#findUnsynced(node)
    await found.catch(() => undefined)
    const processes = await node.signal('kill')
    let note: SystemNote
    try {
      note = { kind: 'powerLost', fault, bytes: await dropUnsynced(await found) }
      // A restarted node rightly takes all that it finds for durable, so the next power loss must leave it.
      await syncFolder(node.folder)
    } catch (error) {
      note = { kind: 'powerFailed', reason: withRedactedPaths(problemOf(error)) }
      this.#setUp.set(node.id, note.reason)
    }
    this.#context.note(node.id, note)
    return processes
  }

  async #findUnsynced({ id, folder }: PoweredNode): Promise<UnsyncedFile[]> {
    const { processes } = this.#context
    const probe = await powerProbeOf(processes)
    if (probe.problem !== null) throw new UserError(probe.problem)
    const unsynced = this.#setUp.get(id) ?? null
    if (unsynced !== null) throw new UserError(unsynced)
    const stopped = await processes.stop(id, stopMsMax)
    if (stopped === null) throw new UserError(textFor('power.notStopped'))
    return findUnsynced(folder, stopped, probe.rangesOf)
  }
}
