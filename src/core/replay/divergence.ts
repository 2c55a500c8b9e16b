/** Reports nodes that diverge from their recorded trace during replay. */
import type { NodeId } from '../model/identity.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { Replayer } from './replayer.ts'

/** The nodes whose recorded behaviour this build does not reproduce. */
export interface Divergence {
  readonly nodes: readonly NodeId[]
  /** The `seq` of the first event that differs. */
  readonly event: number
}

/** Returns the optional `divergence` member of a result. The member is omitted if no node has diverged so far. */
export function divergenceOf({ difference, nodes }: Replayer): { readonly divergence?: Divergence } {
  if (difference === null) return {}
  const diverged = [...nodes].filter(([, node]) => node.replayState.hasDiverged).map(([id]) => id)
  return { divergence: { nodes: diverged, event: difference.seq } }
}

/** Returns the notice that the nodes' state, or the causes of an event, are incomplete because of the divergence. */
export function divergenceNotice({ nodes, event }: Divergence, subject: 'state' | 'causes'): CatalogueText {
  return textFor(`restep.diverged.${subject}`, { nodes: nodes.join(', '), event })
}
