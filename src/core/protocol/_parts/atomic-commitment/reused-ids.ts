/** Explains violations that arise because a coordinator lost its log and gave an old transaction id to a new transaction. */
import type { NodeId } from '../../../model/identity.ts'
import { textFor } from '../../../text/catalogue-text.ts'
import type { Violation } from '../../../model/verdict.ts'
import type { Invariant } from '../../../trace/invariant.ts'
import type { CommitmentNote } from './messages.ts'

/** Wraps an invariant so that a violation also reports when its transaction id was used for two transactions. */
export function withReusedIdExplanation(protocol: string, invariant: Invariant): Invariant {
  return {
    ...invariant,
    begin(context) {
      const fold = invariant.begin(context)
      /** The `seq` of each id's first use, and of each node's latest loss of data. */
      const firstUseSeq = new Map<string, number>()
      const dataLossSeq = new Map<NodeId, number>()
      const reused = new Map<unknown, { readonly node: NodeId; readonly events: readonly number[] }>()
      const explainReuse = (violation: Violation | null): Violation | null => {
        if (violation === null) return null
        const { txid } = violation.sentence.values
        const reuse = reused.get(txid)
        if (reuse === undefined) return violation
        const values = { finding: violation.sentence, txid: txid!, node: reuse.node }
        return {
          ...violation,
          sentence: textFor(`${protocol}.violation.reusedId`, values),
          events: [...new Set([...violation.events, ...reuse.events])].sort((a, b) => a - b),
        }
      }
      return {
        observe(event) {
          if (event.kind === 'wiped' || event.kind === 'damaged') dataLossSeq.set(event.node, event.seq)
          else if (event.kind === 'noted' && event.note.kind === 'began') {
            const { node, seq } = event
            const { txid } = event.note as CommitmentNote & { readonly kind: 'began' }
            const [first, loss = 0] = [firstUseSeq.get(txid), dataLossSeq.get(node)]
            if (first !== undefined && first < loss) reused.set(txid, { node, events: [first, loss, seq] })
            else firstUseSeq.set(txid, seq)
          }
          return explainReuse(fold.observe(event))
        },
        end: () => explainReuse(fold.end()),
        ...(fold.subscription && {
          subscription: {
            ...fold.subscription,
            events: ['wiped', 'damaged', ...(fold.subscription.events ?? [])],
            notes: ['began', ...(fold.subscription.notes ?? [])],
          },
        }),
      }
    },
  }
}
