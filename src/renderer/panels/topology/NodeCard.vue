<script setup lang="ts">
/** The face of a node's card. It draws a `NodeCard` and knows no protocol. */
import { computed } from 'vue'
import type { CardItem, NodeCard } from '../../../core/model/display/node-card.ts'
import Icon from '../../kit/Icon.vue'
import { localize, t } from '../../kit/text.ts'
import { appearanceColour, type NodeAppearance } from '../../stores/run/node-appearance.ts'
import { cardItemText } from './card-item-text.ts'
import CardMark from './CardMark.vue'
import { textWidth } from '../../../core/text/text-width.ts'

const { id, appearance, role, subtitle, definitions, card, width, height } = defineProps<{
  id: string
  appearance: NodeAppearance
  role: string
  subtitle: string
  /** Of the terms in the subtitle. */
  definitions: readonly string[]
  card: NodeCard
  width: number
  height: number
}>()

const characterPx = 7.25
const cellPaddingPx = 8
const cellWidthPx = { min: 44, max: 112 }
const innerWidth = computed(() => width - 22)

function shown(item: CardItem) {
  return { ...item, label: localize(item.label), text: localize(item.text), title: cardItemText(item) }
}

/** Arrows and Chinese characters come from another font, and are wider. */
const lengthOf = (text: string): number => text.replaceAll(/[^ -~]/g, '..').length

/** As many of the last cells as fit with their whole text. */
const cells = computed(() => {
  const all = card.cells.map(shown).map((cell) => {
    const textPx = Math.max(...[cell.text, cell.label].map(lengthOf)) * characterPx + cellPaddingPx
    return { ...cell, px: Math.min(cellWidthPx.max, Math.max(cellWidthPx.min, textPx)) }
  })
  let room = innerWidth.value
  return all.slice(all.findLastIndex(({ px }) => (room -= px) < 0) + 1)
})
const rows = computed(() => (card.cells.length > 0 ? [] : card.rows.map(shown)))
const isLongRole = computed(() => textWidth(role, { size: 15, isBold: true }) > innerWidth.value - 44)
const colour = computed(() => `var(--${appearanceColour(appearance)})`)
</script>

<template>
  <span
    class="face"
    :class="[appearance, { narrow: width < 220, low: height < 120 }]"
    :style="{ '--role': colour }"
  >
    <span class="avatar mono" :class="{ long: id.length > 3 }">{{ id }}</span>
    <span class="role" :class="{ long: isLongRole }" :title="role">
      <Icon v-if="appearance === 'down'" name="cross" />
      <Icon v-else-if="appearance === 'paused'" name="pause" />
      <span class="truncate">{{ role }}</span>
    </span>
    <span class="subtitle truncate" :title="[subtitle, ...definitions].join('\n')"
      ><slot />{{ subtitle }}</span
    >
    <span v-if="cells.length > 0" class="body cells mono">
      <span
        v-for="cell in cells"
        :key="cell.label"
        class="cell"
        :style="{ width: `${cell.px}px` }"
        :title="cell.title"
      >
        <span class="entry" :class="cell.mark?.kind">
          <span class="truncate" :title="cell.title">{{ cell.text || '–' }}</span>
          <CardMark v-if="cell.mark !== null" :kind="cell.mark.kind" />
        </span>
        <span class="index truncate" :title="cell.title">{{ cell.label }}</span>
      </span>
    </span>
    <span v-else class="body rows">
      <template v-for="(row, i) in rows" :key="i">
        <span class="name truncate" :title="row.title">{{ row.label }}</span>
        <span class="value">
          <CardMark v-if="row.mark !== null" :kind="row.mark.kind" />
          <span class="mono truncate" :title="row.title">{{ row.text }}</span>
          <span v-if="row.version !== ''" class="version truncate" :title="row.title">{{ row.version }}</span>
        </span>
      </template>
    </span>
    <span v-if="card.omitsRows" class="more" :title="t('card.omitsRows')" />
  </span>
</template>

<style scoped>
.face {
  contain: strict;
  display: grid;
  grid-template: 20px 18px 1fr / 36px minmax(0, 1fr);
  column-gap: 8px;
  height: 100%;
  padding: 9px 10px 6px;
  font-size: 12px;
  line-height: 16px;
  text-align: left;
}

.avatar {
  display: grid;
  grid-row: span 2;
  place-items: center;
  aspect-ratio: 1;
  align-self: start;
  border: 2px solid var(--role);
  border-radius: 50%;
  background: var(--node-ground);
  font-size: 13px;
  font-weight: 700;
}

.avatar.long {
  font-size: 10px;
}

.leader .avatar {
  background: var(--role);
  color: var(--on-leader);
}

.candidate .avatar {
  border-style: dashed;
}

:is(.learner, .idle, .outside) .avatar {
  border-style: dotted;
}

.blocked .avatar {
  border-style: double;
  border-width: 4px;
}

.role {
  display: flex;
  align-items: center;
  gap: 4px;
  color: var(--role);
  font-size: 15px;
  font-weight: 600;
  line-height: 20px;
}

.follower .role {
  color: var(--text);
}

.role.long {
  font-size: 12px;
}

.role > ::first-letter {
  text-transform: uppercase;
}

.subtitle,
.index,
.name,
.version {
  color: var(--text-soft);
}

.narrow {
  grid-template: 24px 16px 1fr / 24px minmax(0, 1fr);
  column-gap: 6px;
  padding-top: 7px;
}

.narrow .avatar {
  grid-row: 1;
  border-width: 1px;
  font-size: 11px;
}

.narrow .subtitle,
.body {
  grid-column: 1 / -1;
}

.cells {
  display: flex;
  margin: 9px -2px 0 0;
}

.cell {
  display: grid;
  flex: auto;
  max-width: 112px;
  grid-template: 38px 16px / minmax(0, 1fr);
  gap: 3px;
  padding-right: 3px;
  text-align: center;
}

.entry {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  place-content: center;
  justify-items: center;
  border: 1px solid transparent;
  border-radius: 4px;
  background: var(--raised);
}

.entry > .truncate {
  max-width: 100%;
}

.entry.done {
  background: var(--decided);
}

.entry.open {
  border: 1px dashed var(--unknown);
  background: none;
}

.rows {
  display: grid;
  grid-template-columns: fit-content(60%) minmax(0, 1fr);
  align-content: start;
  column-gap: 10px;
  margin-top: 4px;
}

.value {
  display: flex;
  align-items: center;
  gap: 4px;
}

.low {
  grid-template-rows: 20px 16px 1fr;
  padding-block: 4px 2px;
}

.low.narrow .avatar {
  width: 21px;
}

.low .cells {
  margin-top: 5px;
}

.low .cell {
  grid-template-rows: 34px 16px;
}

.low .rows {
  margin-top: 2px;
  line-height: 14px;
}

.more {
  position: absolute;
  right: 10px;
  bottom: 0;
  width: 18px;
  height: 7px;
  background: radial-gradient(circle, var(--text-soft) 1.5px, transparent 2px) 0 0 / 6px 7px;
}

.version {
  flex: 1 1 0;
  text-align: right;
}
</style>
