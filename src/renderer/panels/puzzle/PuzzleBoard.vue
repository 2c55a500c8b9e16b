<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import type { HeldMessage, Move, PuzzleView } from '../../../core/lab/puzzle.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import CardMark from '../topology/CardMark.vue'
import { addressColour } from './address-colour.ts'
import PuzzleClient from './PuzzleClient.vue'
import PuzzleMessage from './PuzzleMessage.vue'
import PuzzleNode from './PuzzleNode.vue'
import { useMessageLines } from './use-message-lines.ts'

/** The nodes in two columns, each with the messages that wait for it. */
const { view } = defineProps<{ view: PuzzleView }>()
const emit = defineEmits<{ move: [move: Move] }>()
const onMove = (move: Move): void => emit('move', move)

const protocol = computed(() => protocolInfoOf(view.step.experiment))
/** Clients whose messages arrive at once need no place for waiting ones, and stand above the nodes. */
const areClientsAbove = computed(() =>
  ['Request', 'Response'].every((type) => view.step.automatic.includes(type)),
)
const idle = computed(() => view.position.nodes.filter(({ node }) => view.idleNodes.includes(node)))
/** To crash a node that is not involved only wastes the budget. A running node's restart begins with a crash. */
const movesWithoutCrashes = computed(() =>
  view.legalMoves.filter(({ kind }) => kind !== 'crash' && kind !== 'restart'),
)
const columns = computed(() => {
  const { clients, messages } = view.position
  const nodes = view.position.nodes.filter((status) => !idle.value.includes(status))
  const parties = [...(areClientsAbove.value ? [] : clients), ...nodes].map((party) => {
    const address = 'client' in party ? party.client : party.node
    return { party, address, inbox: messages.filter(({ to }) => to === address) }
  })
  const leftCount = Math.floor(parties.length / 2)
  return { left: parties.slice(0, leftCount), right: parties.slice(leftCount) }
})
const marks = computed(() => {
  const cards = view.position.nodes.flatMap((status) =>
    status.view === null ? [] : (protocol.value.card?.(status.view) ?? []),
  )
  const all = cards.flatMap(({ cells, rows }) => [...cells, ...rows].flatMap(({ mark }) => mark ?? []))
  return view.position.nodes.length === 1
    ? []
    : [...new Map(all.map((mark) => [mark.meaning, mark])).values()]
})
const cued = computed(() =>
  view.moves.length === 0
    ? view.legalMoves.find((move): move is Move & { message: HeldMessage } => move.kind === 'deliver')
        ?.message.id
    : undefined,
)
const wait = computed(() => view.legalMoves.find((move) => move.kind === 'wait'))
/** The nodes and clients on which the last move had an effect. */
const affected = computed(() =>
  (view.moves.at(-1)?.events ?? []).flatMap((event) => {
    if (event.kind === 'delivered') return event.to
    return 'node' in event ? event.node : 'client' in event ? event.client : []
  }),
)
const lines = useMessageLines(useTemplateRef<HTMLElement>('board'), () => view.position.messages)
const pointedAt = ref<number | null>(null)
</script>

<template>
  <section
    class="cluster"
    :class="{ sparse: columns.right.length === 1 }"
    :aria-label="t('board.cluster')"
    :tabindex="view.legalMoves.length === 0 ? 0 : undefined"
  >
    <div v-if="areClientsAbove" class="clients">
      <PuzzleClient
        v-for="state in view.position.clients"
        :key="state.client"
        :state="state"
        :legal-moves="view.legalMoves"
        @move="onMove"
      />
    </div>
    <div ref="board" class="board">
      <svg class="lines" aria-hidden="true">
        <path
          v-for="{ id, path, colour } in lines"
          :key="id"
          :d="path"
          :stroke="colour"
          :class="{ pointed: id === pointedAt }"
        />
      </svg>
      <div v-for="(parties, side) in columns" :key="side" class="column" :class="side">
        <div
          v-for="{ party, address, inbox } in parties"
          :key="address"
          class="place"
          :style="{ '--own': addressColour(address) }"
        >
          <PuzzleClient
            v-if="'client' in party"
            class="card tall"
            :class="{ affected: affected.includes(address) }"
            :state="party"
            :legal-moves="view.legalMoves"
            @move="onMove"
          />
          <PuzzleNode
            v-else
            class="card"
            :class="{ affected: affected.includes(address) }"
            :step="view.step"
            :status="party"
            :legal-moves="view.legalMoves"
            @move="onMove"
          />
          <ul v-if="inbox.length > 0" class="inbox">
            <PuzzleMessage
              v-for="held in inbox"
              :key="held.id"
              v-bind="{ protocol, held }"
              :clients="view.position.clients"
              :has-cue="held.id === cued"
              :legal-moves="view.legalMoves"
              @move="onMove"
              @pointerenter="pointedAt = held.id"
              @focusin="pointedAt = held.id"
              @pointerleave="pointedAt = null"
            />
          </ul>
        </div>
      </div>
    </div>
    <div v-if="idle.length > 0" class="idle">
      <span class="soft small">{{ t('board.idleNodes') }}</span>
      <PuzzleNode
        v-for="status in idle"
        :key="status.node"
        :step="view.step"
        :status="status"
        :legal-moves="status.up ? movesWithoutCrashes : view.legalMoves"
        is-idle
        @move="onMove"
      />
    </div>
    <button v-if="wait" class="button wait" type="button" :data-move="wait.text" @click="onMove(wait)">
      <Icon name="wait" />{{ t('board.button.wait', { seconds: wait.ms / 1000 }) }}
    </button>
    <p v-if="marks.length > 0" class="legend soft small">
      <span v-for="{ kind, meaning } in marks" :key="meaning" class="answer"
        ><CardMark :kind="kind" />{{ t(meaning) }}</span
      >
    </p>
  </section>
</template>

<style scoped>
.cluster {
  display: flex;
  flex-direction: column;
  gap: 8px;
  overflow: hidden auto;
  padding: 10px 20px;
  outline-offset: -2px;
  container-type: inline-size;
}

.idle {
  align-items: center;
}

.clients,
.idle {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}

.board {
  position: relative;
  display: grid;
  flex: 1 0 auto;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 8px 32px;
}

.lines {
  position: absolute;
  width: 100%;
  height: 100%;
  fill: none;
  stroke-width: 1.5;
  stroke-opacity: 0.35;
  pointer-events: none;
}

.pointed {
  stroke-width: 3;
  stroke-opacity: 1;
}

.column {
  display: flex;
  flex-direction: column;
  justify-content: space-around;
  gap: 12px;

  --toward: -1;
}

.place {
  display: flex;
  align-items: center;
  gap: 6px;
}

.right {
  --toward: 1;
}

.right .place {
  flex-direction: row-reverse;
}

.card {
  position: relative;
  flex: none;
  width: clamp(190px, 22cqw, 260px);
}

.card::after {
  position: absolute;
  top: calc(50% - 14px);
  left: calc(50% - 50% * var(--toward) - 2px);
  width: 4px;
  height: 28px;
  border-radius: 2px;
  background: var(--own);
  content: '';
}

.card.tall {
  padding-block: 12px;
}

.card.affected {
  border-color: var(--accent);
  box-shadow: 0 0 0 1px var(--accent);
}

.inbox {
  display: grid;
  flex: 0 1 280px;
  gap: 4px;
  min-width: 0;
}

.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}

.sparse {
  justify-content: safe center;
  gap: 32px;
  font-size: 15px;

  --message-size: 15px;
}

.sparse .board {
  flex: none;
  min-height: 180px;
}

.wait {
  position: sticky;
  bottom: 0;
  flex: none;
  align-self: center;
  min-height: 34px;
  padding: 0 16px;
  border-color: var(--accent);
  background: var(--panel);
}

@container (width < 800px) {
  .board {
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
  }

  .lines {
    display: none;
  }

  .column {
    gap: 8px;

    --toward: -1;
  }

  .right .place {
    flex-direction: row;
  }

  .inbox {
    flex: 1;
    grid-template-columns: repeat(auto-fit, minmax(190px, 1fr));
  }

  .inbox > * {
    max-width: 300px;
  }
}
</style>
