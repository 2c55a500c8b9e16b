<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import type { BoardRules, Position } from '../../../core/lab/board/board.ts'
import type { Outlook } from '../../../core/lab/board/given-state.ts'
import type { LogTable } from '../../../core/model/display/log-table.ts'
import Icon from '../../kit/Icon.vue'
import { localize, t } from '../../kit/text/text.ts'

/** The nodes' logs, aligned by index. A given state has only terms, so its entries show no command. */
const {
  rules,
  position,
  table,
  votes = undefined,
} = defineProps<{ rules: BoardRules; position: Position; table: LogTable; votes?: Outlook['votes'] }>()

/** A long game shows only the end of its logs. */
const columnsMax = 60

const indexes = computed(() => {
  const last = Math.max(
    0,
    ...Object.values(table.logs).map(({ omitted, entries }) => omitted + entries.length),
  )
  const count = Math.min(last, columnsMax)
  return Array.from({ length: count }, (_, i) => last - count + i + 1)
})
const rows = computed(() =>
  position.nodes.map(({ node, up }) => {
    const { omitted = 0, entries = [] } = table.logs[node] ?? {}
    const voters = votes?.voters[node]
    return {
      node,
      up,
      label: rules.given?.labels[node],
      cells: indexes.value.map((index) => entries[index - omitted - 1]),
      isEmpty: omitted + entries.length === 0,
      voters,
      canWin: voters !== undefined && voters.length >= votes!.needed,
    }
  }),
)
const columns = computed(() =>
  indexes.value.map((index, i) => {
    const held = rows.value.flatMap(({ cells }) => (cells[i] ? `${cells[i].term} ${cells[i].text}` : []))
    return { index, differs: new Set(held).size > 1 }
  }),
)
const firstDifference = computed(() => columns.value.find(({ differs }) => differs)?.index)
const shift = computed(() => (rules.given?.firstIndex ?? 1) - 1)

/** Neighbouring terms have different colours, so that the place at which two logs part stands out. */
const palette = ['owner-6', 'text', 'series-1', 'series-2', 'series-3']
const colourOf = (term: number): string => `var(--${palette[term % palette.length]})`

const box = useTemplateRef<HTMLElement>('box')
watch([box, () => indexes.value.at(-1)], () => box.value?.scrollTo(box.value.scrollWidth, 0), {
  flush: 'post',
})
</script>

<template>
  <div
    ref="box"
    class="side-by-side"
    tabindex="0"
    role="group"
    :aria-label="t('board.logs')"
    data-testid="logs"
  >
    <table>
      <thead>
        <tr>
          <th scope="col" class="name">{{ localize(table.label) }}</th>
          <th
            v-for="{ index, differs } in columns"
            :key="index"
            scope="col"
            :class="{ differs }"
            :title="differs ? t('board.logs.differs', { index: index + shift }) : undefined"
          >
            {{ index === firstDifference ? '≠' : '' }}{{ index + shift }}
          </th>
          <td v-if="columns.length === 0" />
          <th v-if="votes" scope="col" class="votes">{{ t('given.votes', { needed: votes.needed }) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ node, up, label, cells, isEmpty, voters, canWin } in rows" :key="node" :data-log="node">
          <th scope="row" class="name"><b class="mono" :class="{ down: !up }">{{ node }}</b> {{ label }}</th>
          <td v-if="isEmpty" class="empty" :colspan="columns.length || 1">{{ t('board.logs.empty') }}</td>
          <td v-for="(cell, i) in isEmpty ? [] : cells" :key="i">
            <span
              v-if="cell"
              class="cell mono"
              :class="cell.mark ?? 'open crashed'"
              :title="
                t('board.logs.entry', {
                  index: indexes[i]! + shift,
                  term: cell.term,
                  mark: cell.mark ?? 'none',
                })
              "
            >
              <template v-if="!rules.given">{{ cell.text }} · </template>
              <b :style="{ color: colourOf(cell.term) }">{{ rules.given ? '' : 't' }}{{ cell.term }}</b>
            </span>
          </td>
          <td v-if="votes" class="votes" :class="{ wins: canWin }">
            <template v-if="voters">
              <Icon :name="canWin ? 'check' : 'cross'" />
              <span class="hidden-text">{{ t(canWin ? 'given.canWin' : 'given.cannotWin') }}</span>
              {{ voters.join(' ') }}
            </template>
            <template v-else>{{ t('board.logs.down') }}</template>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="../../kit/drawing/entry-cell.css" />
<style scoped src="./node-table.css" />
<style scoped>
thead .differs {
  color: var(--text);
  font-weight: 700;
}

.crashed {
  border-color: var(--line-strong);
}

.empty {
  line-height: 18px;
}

.side-by-side .votes {
  padding-left: 10px;
  text-align: left;
}

.votes .icon {
  display: inline;
  width: 12px;
  height: 12px;
  vertical-align: -2px;
}

.wins {
  color: var(--ok);
  font-weight: 700;
}
</style>
