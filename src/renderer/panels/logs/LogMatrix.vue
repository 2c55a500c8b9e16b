<script setup lang="ts">
/** A table of log entries, with a row per node and a column per index or key. */
import { computed, ref } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind } from '../../../core/model/display/node-view.ts'
import { t } from '../../kit/text.ts'
import { epochOf, statusKey, type Column, type MatrixCell } from './log-matrix.ts'
import { moveInTable } from './move-in-table.ts'
import { appearanceColour, nodeAppearance } from '../../stores/run/node-appearance.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNodeStatus } from '../topology/use-node-status.ts'
import { useMatrixPaging } from './use-matrix-paging.ts'
import { useMatrixSize } from './use-matrix-size.ts'
import PageButtons from './PageButtons.vue'

const { kind, frames } = defineProps<{ kind: LogKind; frames: readonly NodeFrame[] }>()
const selection = useSelection()
const workbench = useWorkbench()
const statusOf = useNodeStatus()

const box = ref<HTMLElement | null>(null)

const { columnPx, columnCount, isLow, sizes } = useMatrixSize(box, () => ({ kind, frames }))
const { matrix, last, scrollBy, onWheel } = useMatrixPaging(
  () => kind,
  () => frames,
  columnCount,
  columnPx,
)
const rows = computed(() =>
  matrix.value.rows.map(({ node, cells }, i) => {
    const appearance = nodeAppearance(frames[i])
    const end = cells.findLastIndex((cell) => cell !== null) + 1
    return {
      node,
      role: statusOf(frames[i], {
        atUs: workbench.nowUs,
        faults: workbench.faults,
        events: workbench.feedEvents,
      }).role,
      colour: `var(--${appearanceColour(appearance)})`,
      isDown: appearance === 'down',
      cells: cells.slice(0, end),
      emptyColumns: cells.length - end,
      note: overwriteNote(cells[end - 1], cells.length - end),
    }
  }),
)

/** Explains why a node's last entry is struck out, if there is room. */
function overwriteNote(
  cell: MatrixCell | null | undefined,
  emptyColumns: number,
): { entry: string; reason: string } | null {
  const row = cell?.row ?? null
  if (row === null || !cell!.isSuperseded || emptyColumns * columnPx.value < 280) return null
  return { entry: row.request?.text ?? row.text, reason: t('logs.replaced', { index: row.index }) }
}

const cellClass = (cell: MatrixCell): string => (cell.isSuperseded ? 'superseded' : cell.status)

/** The epoch of a transaction is its state, which the cell's look shows. */
function versionOf({ row }: MatrixCell): string {
  return row === null || kind.holds === 'transactions' ? '' : epochOf(kind, row)
}

function label(node: string, column: Column, cell: MatrixCell): string {
  const place = t('logs.cell', { node, index: column, look: t(statusKey(kind, cell)) })
  return [cell.label, versionOf(cell), place].filter((part) => part !== '').join(' ')
}

/** Whether indexes are skipped after this column. */
function hasGapAfter(position: number): boolean {
  const [column, next] = [matrix.value.columns[position], matrix.value.columns[position + 1]]
  return typeof column === 'number' && typeof next === 'number' && next > column + 1
}

function selectEntry(node: string, index: Column): void {
  selection.inspectorIsOpen = false
  selection.entry = { node, index }
}
</script>

<template>
  <div ref="box" class="box" :class="{ low: isLow }" :style="sizes">
    <table
      v-if="columnCount > 1"
      class="matrix"
      :aria-label="t('logs.about')"
      @keydown="moveInTable"
      @wheel="onWheel"
    >
      <thead>
        <tr class="mono">
          <td class="turns">
            <PageButtons
              :earlier="matrix.end > columnCount ? t('logs.earlier') : null"
              :later="last === null ? null : t('logs.later')"
              @turn="(by) => scrollBy(by * Math.ceil(columnCount / 2))"
            />
          </td>
          <th
            v-for="(column, position) in matrix.columns"
            :key="position"
            scope="col"
            class="column"
            :class="{ chosen: column === selection.entry?.index, broken: hasGapAfter(position) }"
          >
            {{ column }}
          </th>
          <td />
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.node" :class="{ down: row.isDown }">
          <th scope="row" class="node">
            <div class="who">
              <span class="mono id">{{ row.node }}</span>
              <span class="role" :style="{ color: row.colour }" :title="row.role">{{ row.role }}</span>
            </div>
          </th>
          <td v-for="(cell, position) in row.cells" :key="position" class="place">
            <button
              v-if="cell !== null"
              type="button"
              class="log-cell mono"
              :class="[cellClass(cell), { chosen: matrix.columns[position] === selection.entry?.index }]"
              :tabindex="position === row.cells.length - 1 ? 0 : -1"
              :aria-label="label(row.node, matrix.columns[position]!, cell)"
              :title="cell.row?.text"
              @click="selectEntry(row.node, matrix.columns[position]!)"
            >
              {{ cell.label }}
              <span v-if="versionOf(cell) !== ''" class="version">{{ versionOf(cell) }}</span>
            </button>
          </td>
          <td :colspan="row.emptyColumns + 1" class="rest">
            <p v-if="row.note !== null" class="note">
              <b class="mono">{{ row.note.entry }}</b>
              <span class="small soft">{{ row.note.reason }}</span>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.box {
  overflow: hidden auto;
  contain: size;
}

.matrix {
  width: 100%;
  table-layout: fixed;
}

.turns {
  width: 112px;
  height: 28px;
}

.column {
  width: var(--column);
  padding-right: 4px;
  overflow: hidden;
  font-size: 12px;
  font-weight: 400;
  text-align: center;
  text-overflow: ellipsis;
}

.column.chosen {
  color: var(--text);
  font-weight: 700;
}

.column.broken {
  border-right: 1px dotted var(--line-strong);
}

.node {
  height: var(--line-height);
  padding: 0;
  font-size: 12px;
}

.who {
  display: flex;
  align-items: center;
  max-height: var(--cell);
  overflow: hidden;
  line-height: 13px;
}

.role {
  overflow: hidden;
  letter-spacing: -0.2px;
}

.id {
  flex: none;
  min-width: 25px;
  padding-right: 5px;
  color: var(--text);
  font-size: var(--size-text);
  font-weight: 700;
}

.place {
  padding: 0 4px 0 0;
}

.place .log-cell {
  display: block;
  font-size: 12px;
  line-height: 14px;
  width: 100%;
  height: var(--cell);
}

/* Below the value where there is room for two lines. */
.version {
  display: block;
  overflow: hidden;
  color: var(--text-soft);
  font-weight: 400;
  line-height: 13px;
  text-overflow: ellipsis;
}

.low .version {
  display: inline;
}

.down .log-cell {
  color: var(--text-soft);
  font-weight: 400;
}

.rest {
  padding: 0 0 0 12px;
}

.note {
  display: flex;
  flex-direction: column;
  line-height: 16px;
  white-space: nowrap;
}
</style>
