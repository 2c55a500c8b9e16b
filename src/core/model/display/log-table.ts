/** The nodes' logs on the board, which are drawn side by side and aligned by index. */
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { NodeId } from '../identity.ts'
import type { Mark } from './node-face.ts'

export interface LogTable {
  /** The table replaces the faces' rows with this label. */
  readonly label: CatalogueText
  readonly logs: { readonly [node: NodeId]: NodeLog }
}

export interface NodeLog {
  /** The number of entries that a snapshot has replaced. */
  readonly omitted: number
  readonly entries: readonly LogTableEntry[]
}

export interface LogTableEntry {
  readonly term: number
  /** Its command: `x=1`. */
  readonly text: string
  /** Its status, as far as the node knows. Null while the node is down. */
  readonly mark: Mark | null
}
