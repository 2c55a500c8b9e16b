/**
 * Finds when an added node becomes a member of a cluster whose voters replicate their own configuration, as in Raft. Each
 * node records a note when it adopts a configuration. In joint consensus, a configuration also lists the `outgoing`
 * voters, those from before the change.
 */
import type { NodeId } from '../model/identity.ts'
import { isVotersNote } from '../model/note.ts'
import type { EventOf } from '../trace/event.ts'

export interface Admission {
  readonly node: NodeId
  /** The nodes whose configuration has it as a voter. */
  readonly adopters: Set<NodeId>
  /** Absent until the first node adopts the change, then null until enough have, and then the time of that. */
  memberFromUs?: number | null
}

/**
 * Updates the admission from a node's note of its configuration. The node is a member once the old voters can form no
 * majority without one that has adopted the change. In joint consensus, a majority of them must have adopted it.
 */
export function followAdmission(admission: Admission, { node, note, timeUs }: EventOf<'noted'>): void {
  const isMemberAlready = typeof admission.memberFromUs === 'number'
  if (isMemberAlready || !isVotersNote(note)) return
  const { voters, outgoing } = note.configuration
  if (!voters.includes(admission.node)) {
    admission.adopters.delete(node)
    return
  }
  admission.adopters.add(node)
  const oldVoters = voters.filter((voter) => voter !== admission.node)
  const adoptedShare = oldVoters.filter((voter) => admission.adopters.has(voter)).length / oldVoters.length
  const isJoint = outgoing.length > 0
  // Once half of the old voters have adopted it, the others are no majority. Joint consensus needs more than half.
  const isMember = isJoint ? adoptedShare > 0.5 : adoptedShare >= 0.5
  admission.memberFromUs = isMember ? timeUs : null
}
