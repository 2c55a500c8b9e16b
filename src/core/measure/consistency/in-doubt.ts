import type { NodeId } from '../../model/identity.ts'
import { isBlockedNote } from '../../model/note.ts'
import type { EventOf } from '../../trace/event.ts'

interface Doubt {
  readonly sinceUs: number
  /** The replication group for which the node speaks, where participants are replicated. */
  readonly group: string | undefined
}

/** Counts the transactions on which running participants are blocked. A participant that restarts reports its own again. */
export class InDoubt {
  readonly #transactions = new Map<string, Map<NodeId, Doubt>>()
  #endedUsMax = 0

  get count(): number {
    return this.#transactions.size
  }

  noted({ node, note, timeUs }: EventOf<'noted'>): void {
    if (!isBlockedNote(note)) return
    const { group } = note as { readonly group?: string }
    const doubts = this.#transactions.get(note.about) ?? new Map<NodeId, Doubt>()
    if (note.kind === 'blocked') {
      if (!doubts.has(node)) this.#transactions.set(note.about, doubts.set(node, { sinceUs: timeUs, group }))
      return
    }
    this.#endedUsMax = Math.max(this.#endedUsMax, note.forUs ?? 0)
    for (const [other, doubt] of doubts)
      if (group === undefined ? other === node : doubt.group === group) this.#end(note.about, other, timeUs)
  }

  crashed({ node, timeUs }: EventOf<'crashed'>): void {
    for (const txid of this.#transactions.keys()) this.#end(txid, node, timeUs)
  }

  /** The longest time for which a participant has been blocked on one transaction. */
  longestUs(nowUs: number): number {
    let longestUs = this.#endedUsMax
    for (const doubts of this.#transactions.values())
      for (const { sinceUs } of doubts.values()) longestUs = Math.max(longestUs, nowUs - sinceUs)
    return longestUs
  }

  #end(txid: string, node: NodeId, timeUs: number): void {
    const doubts = this.#transactions.get(txid)!
    this.#endedUsMax = Math.max(this.#endedUsMax, timeUs - (doubts.get(node)?.sinceUs ?? timeUs))
    doubts.delete(node)
    if (doubts.size === 0) this.#transactions.delete(txid)
  }
}
