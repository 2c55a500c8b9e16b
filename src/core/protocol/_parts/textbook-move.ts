/** The move that shows why a protocol exists, with the moment at which to make it. */
import type { ViewedNode } from '../../model/display/open-decrees.ts'
import type { FaultAction } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import type { InterventionAction } from '../../model/intervention.ts'
import type { Operation } from '../../model/operation.ts'

/** An ordinary move. A fault without `forMs` lasts until the user heals it. */
export type TextbookAction =
  | { readonly fault: FaultAction; readonly forMs?: number }
  | { readonly request: Operation; readonly to: NodeId }
  | { readonly intervention: InterventionAction }

/** Its button says `textbook.<protocol>.move`, and `textbook.<protocol>.watch` asks what follows. */
export interface TextbookMove {
  /** The id of the key moment to wait for. Without one, the move is made at once. */
  readonly moment?: string
  /** They are made in one pause. `requestCount` counts the user's earlier requests, and so gives new keys and values. */
  readonly actions: (cluster: {
    readonly nodes: readonly ViewedNode[]
    readonly requestCount: number
  }) => readonly TextbookAction[]
}

export function crashLeaderAt(moment: string): TextbookMove {
  return { moment, actions: () => [{ fault: { kind: 'crash', target: 'leader' } }] }
}
