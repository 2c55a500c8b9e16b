<script setup lang="ts">
/** A node's state as a tree, with its last changes marked. */
import { computed, reactive } from 'vue'
import type { StateChange, StateValue } from '../../core/code/node-state.ts'
import { changeText, logEntries, shortText, stateRows, type StateRow } from './state-rows.ts'
import { t } from './text/text.ts'

const {
  state,
  changes,
  pinned = undefined,
} = defineProps<{
  state: StateValue
  changes: readonly StateChange[]
  /** The top-level fields to list although they have not changed. By default, all. */
  pinned?: readonly string[] | undefined
}>()

const lengthMax = { row: 50, change: 120, title: 400, log: 20 }
const namesMax = 20
const toggled = reactive(new Map<string, boolean>())
const rows = computed(() => stateRows(state, changes, { toggled, pinned }))

function textOf(
  { value, change, changeCount, isOpen }: StateRow & { kind: 'field' },
  length: number,
): string {
  if (change !== null) return changeText(change, length)
  const entries = logEntries(value)
  if (entries !== null) {
    const last = entries.filter((_, index) => entries.slice(index).join(' ').length <= lengthMax.log)
    return [...(last.length < entries.length ? '…' : ''), ...last].join(' ')
  }
  if (changeCount > 0 && isOpen === false) return t('codeBoard.changeCount', { count: changeCount })
  return isOpen === true || value === null ? '' : shortText(value, length)
}

function isMarked({ change, changeCount, isOpen }: StateRow & { kind: 'field' }): boolean {
  return change !== null || (changeCount > 0 && !isOpen)
}
</script>

<template>
  <ul class="tree mono" data-testid="state-tree">
    <li v-for="row in rows" :key="row.id" :style="{ '--depth': row.depth }">
      <span v-if="row.kind === 'omitted'" class="row words">{{
        t('codeBoard.omitted', { count: row.count })
      }}</span>
      <button
        v-else-if="row.kind === 'rest'"
        class="row words"
        type="button"
        :aria-expanded="row.isOpen"
        @click="toggled.set(row.id, !row.isOpen)"
      >
        {{ t(row.isOpen ? 'codeBoard.fewer' : 'codeBoard.more', { count: row.names.length }) }}
        <span v-if="!row.isOpen" class="names mono">{{ row.names.slice(0, namesMax).join(' ') }}</span>
      </button>
      <component
        :is="row.isOpen === null ? 'span' : 'button'"
        v-else
        class="row"
        :class="{ changed: isMarked(row), whole: isMarked(row) || !textOf(row, lengthMax.row).endsWith('…') }"
        :type="row.isOpen === null ? undefined : 'button'"
        :aria-expanded="row.isOpen ?? undefined"
        :title="[row.name, textOf(row, lengthMax.title)].join(' ')"
        @click="row.isOpen !== null && toggled.set(row.id, !row.isOpen)"
      >
        <span class="name">{{ row.name }}</span>
        <span class="value">{{ textOf(row, row.change === null ? lengthMax.row : lengthMax.change) }}</span>
      </component>
    </li>
  </ul>
</template>

<style scoped>
.tree {
  font-size: 11px;
  font-variant-ligatures: none;
}

.row {
  position: relative;
  display: flex;
  gap: 8px;
  width: 100%;
  padding: 0 4px 0 calc(13px + 8px * var(--depth));
  border: 0;
  border-radius: 3px;
  background: none;
  color: var(--text-soft);
  line-height: 17px;
  text-align: left;
  white-space: nowrap;
}

button.row:hover {
  background: var(--hover);
}

.row[aria-expanded]::before {
  position: absolute;
  margin-left: -10px;
  content: '▸' / '';
}

.row[aria-expanded='true']::before {
  content: '▾' / '';
}

.words {
  font-family: var(--text-family);
}

.name,
.names,
.value {
  overflow: hidden;
  text-overflow: ellipsis;
}

.name {
  flex: none;
  max-width: 60%;
}

.names {
  font-size: inherit;
}

.value {
  margin-left: auto;
  color: var(--text);
}

.row.changed {
  background: var(--accent-ground);
  color: var(--text);
  font-weight: 700;
}

/* A change or a short value wraps, where a long value is cut off. */
.row.whole {
  flex-wrap: wrap;
  row-gap: 0;
  overflow-wrap: anywhere;
  white-space: normal;
}

.whole .name {
  max-width: 100%;
}
</style>
