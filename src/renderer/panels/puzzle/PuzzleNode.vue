<script setup lang="ts">
import { useElementSize } from '@vueuse/core'
import { computed, useTemplateRef } from 'vue'
import type { Move, Position, PuzzleStep } from '../../../core/lab/puzzle.ts'
import { emptyCard, factsCard, type CardItem } from '../../../core/model/node-card.ts'
import { valueText } from '../../../core/narrative/sequence/fields.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { verbatim } from '../../../core/text/catalogue-text.ts'
import Icon from '../../kit/Icon.vue'
import { localize, t } from '../../kit/text.ts'
import NodeCard from '../topology/NodeCard.vue'
import { timerText } from './puzzle-text.ts'

/** A node's card, with the data that the puzzle's requests name and the moves that act on the node. */
const {
  step,
  status,
  legalMoves = [],
} = defineProps<{
  step: PuzzleStep
  status: Position['nodes'][number]
  legalMoves?: readonly Move[]
  /** Shows only the node's name and its moves. */
  isIdle?: boolean
}>()
defineEmits<{ move: [move: Move] }>()

const { width } = useElementSize(useTemplateRef<HTMLElement>('box'), { width: 220, height: 0 })
const view = computed(() => (status.up ? status.view : null))
/** A cluster of one node stands for a plain server: its role and its log would only distract. */
const isAlone = computed(() => step.experiment.nodes === 1)
const card = computed(() => {
  if (view.value === null || isAlone.value) return emptyCard
  const protocol = protocolInfoOf(step.experiment)
  const cardOf = protocol.card ?? factsCard
  // The epoch of an entry decides several puzzles, so a tooltip is not enough.
  const { cells, ...rest } = cardOf(view.value)
  const labelOf = ({ label, version }: CardItem): string =>
    `${localize(label)} · ${protocol.log?.epoch ?? ''}${version}`
  return {
    ...rest,
    cells: cells.map((cell) => (cell.version === '' ? cell : { ...cell, label: verbatim(labelOf(cell)) })),
  }
})
const role = computed(() =>
  t(view.value === null ? 'topology.crashed' : isAlone.value ? 'board.server' : view.value.role),
)
const height = computed(() => (card.value.cells.length > 0 ? 102 : 46 + 14 * card.value.rows.length))
const subtitle = computed(() =>
  [isAlone.value ? null : (view.value?.epochText ?? null), card.value.status]
    .flatMap((text) => (text === null ? [] : localize(text)))
    .join(' · '),
)
/** Keys that the card already names are left out. */
const stored = computed(() => {
  const named = Object.values(step.requests).flatMap(({ operation }): unknown[] => Object.values(operation))
  const onCard = card.value.rows.flatMap(({ label, text }) => [localize(label), localize(text)])
  return Object.entries(view.value?.store ?? {}).filter(
    ([key]) => named.includes(key) && !onCard.includes(key),
  )
})
const actions = computed(() =>
  legalMoves.flatMap((move): { move: Move; text: string }[] => {
    if (move.kind === 'request' || !('node' in move) || move.node !== status.node) return []
    if (move.kind === 'fire')
      return [{ move, text: t('board.button.fire', { timer: timerText(move.timer) }) }]
    return [{ move, text: t(`board.button.${move.kind === 'restart' && status.up ? 'reboot' : move.kind}`) }]
  }),
)
</script>

<template>
  <div
    ref="box"
    class="party"
    :class="{ crashed: !status.up, alone: isAlone, idle: isIdle }"
    role="group"
    :aria-label="status.node"
    :data-party="status.node"
  >
    <span v-if="isIdle" class="mono soft">{{ status.node }}</span>
    <div v-else class="frame" :style="{ height: `${height}px` }">
      <NodeCard
        :id="status.node"
        :appearance="view?.shape ?? 'down'"
        :role="role"
        :definitions="[]"
        v-bind="{ subtitle, card, width, height }"
      />
    </div>
    <p v-if="stored.length > 0 && !isIdle" class="stored mono">
      <span v-for="[key, value] in stored" :key="key"
        >{{ key }} = <strong>{{ valueText(value) }}</strong></span
      >
    </p>
    <p v-if="actions.length > 0" class="actions">
      <button
        v-for="{ move, text } in actions"
        :key="move.text"
        class="button small"
        type="button"
        :data-move="move.text"
        :aria-label="t('board.label', { action: text, subject: status.node })"
        @click="$emit('move', move)"
      >
        <Icon :name="move.kind === 'fire' ? 'wait' : 'bolt'" />{{ text }}
      </button>
    </p>
    <slot />
  </div>
</template>

<style scoped>
.party {
  padding: 4px 0;
  border: 1px solid var(--line-strong);
  border-radius: 8px;
  background: var(--panel);
}

.crashed {
  border-style: dashed;
}

.idle {
  display: flex;
  align-items: center;
  gap: 8px;
  padding: 2px 8px;
}

.idle .actions {
  padding: 0;
}

.frame {
  position: relative;
}

.stored,
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  padding: 4px 10px;
}

.stored strong {
  font-size: var(--size-title);
}

.alone .stored {
  flex-direction: column;
  padding-bottom: 12px;
  font-size: var(--size-title);
}

.alone .stored strong {
  font-size: 28px;
  line-height: 32px;
}

.actions {
  gap: 4px;
}

.button {
  padding: 0 6px;
  white-space: normal;
}
</style>
