<script setup lang="ts">
import { useElementSize } from '@vueuse/core'
import { computed, useTemplateRef } from 'vue'
import type { BoardRules, Move, Position } from '../../../core/lab/board.ts'
import { emptyCard, factsCard, type CardItem } from '../../../core/model/display/node-card.ts'
import { valueText } from '../../../core/narrative/sequence/fields.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { verbatim } from '../../../core/text/catalogue-text.ts'
import { localize, t } from '../../kit/text.ts'
import NodeCard from '../topology/NodeCard.vue'
import { isPlainServer, timerText } from './board-text.ts'
import NodeTile from './NodeTile.vue'

/** A node with the moves that act on it: its tile or, if its protocol has none, its card in the Cluster view. */
const {
  rules,
  position,
  status,
  legalMoves = [],
  tag = null,
} = defineProps<{
  rules: BoardRules
  position: Position
  status: Position['nodes'][number]
  legalMoves?: readonly Move[]
  /** A few words on the card's edge. */
  tag?: string | null
  /** Shows only the node's name and its moves. */
  isIdle?: boolean
}>()
defineEmits<{ move: [move: Move] }>()

const { width } = useElementSize(useTemplateRef<HTMLElement>('box'), { width: 220, height: 0 })
const protocol = computed(() => protocolInfoOf(rules.experiment))
const view = computed(() => (status.up ? status.view : null))
const isAlone = computed(() => isPlainServer(rules))
const tile = computed(() => (isAlone.value ? undefined : position.tiles[status.node]))
const isIsolated = computed(() => position.isolated.includes(status.node))
/** The gravest fact that rests on this node's state. Good news is left out once something is broken. */
const tone = computed(() => {
  const isBroken = position.facts.some((fact) => fact.tone === 'bad')
  const tones = position.facts.flatMap((fact) => (fact.nodes.includes(status.node) ? fact.tone : []))
  return (['bad', 'warning', 'good'] as const).find(
    (kind) => tones.includes(kind) && !(isBroken && kind === 'good'),
  )
})
const card = computed(() => {
  if (view.value === null || isAlone.value) return emptyCard
  const cardOf = protocol.value.card ?? factsCard
  // The epoch of an entry decides several puzzles, so a tooltip is not enough.
  const { cells, ...rest } = cardOf(view.value)
  const labelOf = ({ label, version }: CardItem): string =>
    `${localize(label)} · ${protocol.value.log?.epoch ?? ''}${version}`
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
  const named = Object.values(rules.requests).flatMap(({ operation }): unknown[] => Object.values(operation))
  const onCard = card.value.rows.flatMap(({ label, text }) => [localize(label), localize(text)])
  return Object.entries(view.value?.store ?? {}).filter(
    ([key]) => named.includes(key) && !onCard.includes(key),
  )
})
const actions = computed(() =>
  legalMoves.flatMap((move): { move: Move; text: string; label: string }[] => {
    if (move.kind === 'request' || !('node' in move) || move.node !== status.node) return []
    if (move.kind === 'fire') {
      const name = timerText(protocol.value, move.timer)
      const namesakes = legalMoves.filter(
        (other) =>
          other.kind === 'fire' &&
          other.node === move.node &&
          timerText(protocol.value, other.timer) === name,
      )
      const text = namesakes.length > 1 ? `${name} ${namesakes.indexOf(move) + 1}` : name
      return [{ move, text, label: t('board.button.fire', { timer: text }) }]
    }
    const isReboot = move.kind === 'restart' && status.up
    // Where crashes are not limited, two clicks do the same.
    if (isReboot && rules.budget === undefined) return []
    const text = t(`board.button.${isReboot ? 'reboot' : move.kind}`)
    return [{ move, text, label: text }]
  }),
)
</script>

<template>
  <div
    ref="box"
    class="party"
    :class="[
      isAlone ? null : tone,
      { crashed: !status.up, isolated: isIsolated, alone: isAlone, idle: isIdle },
    ]"
    role="group"
    :aria-label="status.node"
    :data-party="status.node"
  >
    <span v-if="isIdle" class="mono soft">{{ status.node }}</span>
    <NodeTile v-else-if="tile" :node="status.node" :appearance="view?.shape ?? 'down'" :tile="tile" />
    <div v-else class="frame" :style="{ height: `${height}px` }">
      <NodeCard
        :id="status.node"
        :appearance="view?.shape ?? 'down'"
        :role="role"
        :definitions="[]"
        v-bind="{ subtitle, card, width, height }"
      />
    </div>
    <p v-if="stored.length > 0 && !isIdle && !tile" class="stored mono">
      <span v-for="[key, value] in stored" :key="key"
        >{{ key }} = <strong>{{ valueText(value) }}</strong></span
      >
    </p>
    <p v-if="actions.length > 0" class="actions">
      <button
        v-for="{ move, text, label } in actions"
        :key="move.text"
        class="button small"
        type="button"
        :data-move="move.text"
        :title="move.kind === 'restart' ? undefined : t(`board.about.${move.kind}`)"
        :aria-label="t('board.label', { action: label, subject: status.node })"
        @click="$emit('move', move)"
      >
        <span>{{ text }}</span>
      </button>
    </p>
    <span class="tags small">
      <strong v-if="isIsolated" class="cut">{{ t('board.isolated') }}</strong>
      <strong v-if="tag">{{ tag }}</strong>
    </span>
  </div>
</template>

<style scoped>
.party {
  position: relative;
  padding: 4px 0;
  border: 1px solid var(--line-strong);
  border-radius: 8px;
  background: var(--panel);
}

.crashed {
  border-style: dashed;
  background: var(--ground);
}

.isolated {
  background: var(--side-2);
}

.good {
  --halo: var(--ok);
}

.warning {
  --halo: var(--unknown);
}

.bad {
  --halo: var(--violation);
}

:is(.good, .warning, .bad) {
  outline: 1.5px solid var(--halo);
  outline-offset: 3px;
}

.tags {
  position: absolute;
  top: -9px;
  right: 8px;
  display: flex;
  gap: 4px;
}

.crowded .tags {
  top: -12px;
}

.tags strong {
  padding: 0 8px;
  border-radius: 8px;
  background: var(--tag, var(--accent));
  color: var(--ground);
}

.tags .cut {
  background: var(--fault);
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
  gap: 3px;
  padding: 2px 6px;
}

.crowded .party {
  padding-block: 3px 1px;
}

.button {
  min-height: 24px;
  padding: 0 5px;
  background: var(--ground);
  white-space: normal;
}

.button span::first-letter {
  text-transform: uppercase;
}
</style>
