<script setup lang="ts">
import type { Tile } from '../../../core/model/display/guide.ts'
import { localize, t } from '../../kit/text.ts'
import { appearanceColour, type NodeAppearance } from '../../stores/run/node-appearance.ts'

/** The face of a node on the board. It draws a `Tile` and knows no protocol. */
defineProps<{ node: string; appearance: NodeAppearance; tile: Tile }>()
</script>

<template>
  <div class="tile" :class="appearance" :style="{ '--role': `var(--${appearanceColour(appearance)})` }">
    <span class="avatar mono">{{ node }}</span>
    <div class="name">
      <strong>{{ appearance === 'down' ? t('board.crashed') : localize(tile.title) }}</strong>
      <span v-if="tile.subtitle" class="soft small">{{ localize(tile.subtitle) }}</span>
    </div>
    <p v-for="(row, i) in tile.rows" :key="i" class="row">
      <span class="soft label">{{ localize(row.label) }}</span>
      <span v-if="row.kind === 'text'" class="value">{{ localize(row.text) }}</span>
      <span
        v-else-if="row.kind === 'tally'"
        class="tally"
        role="img"
        :title="t('board.tally', { count: row.count, needed: row.needed, total: row.total })"
        :aria-label="t('board.tally', { count: row.count, needed: row.needed, total: row.total })"
      >
        <i v-for="number in row.total" :key="number" :class="{ filled: number <= row.count }" />
      </span>
      <template v-else>
        <span v-for="({ text, mark }, j) in row.chips" :key="j" class="chip mono" :class="mark">
          {{ localize(text) }}
        </span>
      </template>
    </p>
  </div>
</template>

<style scoped>
.tile {
  display: grid;
  grid-template-columns: 30px minmax(0, 1fr);
  align-items: center;
  gap: 1px 7px;
  padding: 1px 8px;
  font-size: 12px;
  line-height: 18px;
}

.avatar {
  display: grid;
  place-items: center;
  height: 30px;
  border: 2px solid var(--role);
  border-radius: 50%;
  background: var(--node-ground);
  font-weight: 700;
}

.leader .avatar {
  background: var(--role);
  color: var(--on-leader);
}

.candidate .avatar {
  border-style: dashed;
}

.blocked .avatar {
  border-style: double;
  border-width: 4px;
}

.down .avatar {
  border-style: dotted;
}

.name {
  display: grid;
  align-content: center;
  min-height: 34px;
}

.name strong {
  font-size: 14px;
}

:is(.candidate, .blocked, .down) .name strong {
  color: var(--role);
}

.name strong::first-letter {
  text-transform: uppercase;
}

.row {
  display: flex;
  flex-wrap: wrap;
  grid-column: 1 / -1;
  align-items: center;
  justify-content: end;
  gap: 2px 3px;
}

.label {
  margin-right: auto;
  padding-right: 4px;
}

.value {
  font-weight: 600;
  text-align: right;
  overflow-wrap: anywhere;
}

.tally {
  display: flex;
  gap: 4px;
}

.tally i {
  width: 11px;
  height: 11px;
  border: 1px solid var(--text-soft);
  border-radius: 50%;
}

.tally .filled {
  background: var(--text);
}

.chip {
  padding: 0 4px;
  border: 1px solid transparent;
  border-radius: 4px;
  background: var(--raised);
  font-size: var(--size-small);
  line-height: 16px;
}

.chip.done {
  background: var(--decided);
}

.chip.open {
  border: 1px dashed var(--unknown);
  background: none;
}

.chip.refused {
  border-color: var(--violation);
  background: var(--violation-ground);
}

/* Among many nodes, the role and the subtitle share a line. */
.crowded .tile {
  grid-template-columns: 24px minmax(0, 1fr);
  gap: 0 5px;
  padding-block: 0;
  line-height: 17px;
}

.crowded .avatar {
  height: 24px;
  font-size: var(--size-small);
}

.crowded .name {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 6px;
  min-height: 24px;
}

.crowded .name strong {
  font-size: var(--size-text);
}
</style>
