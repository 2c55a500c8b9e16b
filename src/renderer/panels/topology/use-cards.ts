/** The cards of the nodes that the Cluster view shows. */
import { computed, watch, type ComputedRef, type Ref } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { emptyCard, type CardMark, type NodeCard } from '../../../core/model/display/node-card.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { useInTurn } from '../../stores/run/use-in-turn.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

export interface Cards {
  /** False if the protocol declares no card, or if the recording lacks the nodes' states. */
  readonly hasCards: ComputedRef<boolean>
  readonly cards: ComputedRef<ReadonlyMap<NodeId, NodeCard>>
  /** The marks that have appeared in this run. They stay, so that the legend does not flicker. */
  readonly marks: ComputedRef<readonly CardMark[]>
}

const unknownCard: NodeCard = { ...emptyCard, status: textFor('card.status.unknown') }

export function useCards(frames: Ref<readonly NodeFrame[]>, unreplayed: Ref<readonly NodeId[]>): Cards {
  const workbench = useWorkbench()
  const hasCards = computed(() => {
    const { protocol, isPast, isLightRecording } = workbench
    return protocol?.card !== undefined && !(isPast && (isLightRecording || protocol.external !== undefined))
  })
  const cards = useInTurn('cards', () => {
    const cardOf = workbench.protocol?.card
    const entries = frames.value.flatMap(({ node, up, view }): [NodeId, NodeCard][] => {
      if (cardOf === undefined || !up) return []
      // A view without facts was made from the trace, which has roles but no state.
      if (view !== null && view.facts.length > 0) return [[node, cardOf(view)]]
      return unreplayed.value.includes(node) ? [[node, unknownCard]] : []
    })
    return new Map(entries)
  })
  const seen = new Map<string, CardMark>()
  watch(
    () => workbench.runId,
    () => seen.clear(),
    { flush: 'sync' },
  )
  const marks = computed(() => {
    for (const { cells, rows } of cards.value.values())
      for (const { mark } of [...cells, ...rows]) if (mark !== null) seen.set(mark.meaning, mark)
    return [...seen.values()].sort((a, b) => (a.kind < b.kind ? -1 : 1))
  })
  return { hasCards, cards, marks }
}
