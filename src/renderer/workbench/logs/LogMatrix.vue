<script setup lang="ts">
/** A table of log entries, with a row per node and a column per index or key. */
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind } from '../../../core/model/node-view.ts'
import { askedIn } from '../../../core/model/operation-text.ts'
import { useSpeech } from '../../shell/use-speech.ts'
import { epochOf, lookWord, type Column, type MatrixCell } from './log-matrix.ts'
import { moveInTable } from './move-in-table.ts'
import { lookToken, nodeLook } from '../topology/node-look.ts'
import { useSelection } from '../stores/selection.ts'
import { useMatrixPaging } from './use-matrix-paging.ts'
import { useMatrixSize } from './use-matrix-size.ts'
import PageButtons from './PageButtons.vue'

const { kind, frames } = defineProps<{ kind: LogKind; frames: readonly NodeFrame[] }>()
const { t } = useI18n()
const { word } = useSpeech()
const selection = useSelection()

const box = ref<HTMLElement | null>(null)

const { columnPx, room, sizes } = useMatrixSize(box, () => ({ kind, frames }))
const { matrix, last, turn, roll } = useMatrixPaging(
  () => kind,
  () => frames,
  room,
  columnPx,
)
const rows = computed(() =>
  matrix.value.rows.map(({ node, cells }, i) => {
    const look = nodeLook(frames[i])
    const state = look === 'down' ? t('topology.crashed') : look === 'paused' ? t('topology.paused') : null
    const end = cells.findLastIndex((cell) => cell !== null) + 1
    return {
      node,
      role: state ?? word(frames[i]!.view?.role ?? ''),
      colour: `var(--${lookToken(look)})`,
      isDown: look === 'down',
      cells: cells.slice(0, end),
      free: cells.length - end,
      note: noteOn(cells[end - 1], cells.length - end),
    }
  }),
)

/** Explains why a node's last entry is struck out, if there is room. */
function noteOn(cell: MatrixCell | null | undefined, free: number): { entry: string; why: string } | null {
  const row = cell?.row ?? null
  if (row === null || !cell!.isDoomed || free * columnPx.value < 280) return null
  return { entry: askedIn(row.text).what, why: t('logs.replaced', { index: row.index }) }
}

const lookOf = (cell: MatrixCell): string => (cell.isDoomed ? 'doomed' : cell.look)

function label(node: string, column: Column, cell: MatrixCell): string {
  return `${cell.mark} ${t('logs.cell', { node, index: column, look: t(lookWord(kind, cell)) })}`.trim()
}

/** Whether indexes are skipped after this column. */
function isBroken(place: number): boolean {
  const [column, next] = [matrix.value.columns[place], matrix.value.columns[place + 1]]
  return typeof column === 'number' && typeof next === 'number' && next > column + 1
}

function press(node: string, index: Column): void {
  selection.inspectorIsOpen = false
  selection.entry = { node, index }
}
</script>

<template>
  <div ref="box" class="box" :style="sizes">
    <table v-if="room > 1" class="matrix" :aria-label="t('logs.about')" @keydown="moveInTable" @wheel="roll">
      <thead>
        <tr class="mono">
          <td class="turns">
            <PageButtons
              :earlier="matrix.end > room ? t('logs.earlier') : null"
              :later="last === null ? null : t('logs.later')"
              @turn="(by) => turn(by * Math.ceil(room / 2))"
            />
          </td>
          <th
            v-for="(column, place) in matrix.columns"
            :key="place"
            scope="col"
            class="column"
            :class="{ chosen: column === selection.entry?.index, broken: isBroken(place) }"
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
          <td v-for="(cell, place) in row.cells" :key="place" class="place">
            <button
              v-if="cell !== null"
              type="button"
              class="log-cell mono"
              :class="[lookOf(cell), { chosen: matrix.columns[place] === selection.entry?.index }]"
              :tabindex="place === row.cells.length - 1 ? 0 : -1"
              :aria-label="label(row.node, matrix.columns[place]!, cell)"
              :title="cell.row?.text"
              @click="press(row.node, matrix.columns[place]!)"
            >
              {{ cell.mark }}
              <span v-if="kind.holds === 'keys' && cell.row !== null" class="version">
                {{ epochOf(kind, cell.row) }}
              </span>
            </button>
          </td>
          <td :colspan="row.free + 1" class="rest">
            <p v-if="row.note !== null" class="note">
              <b class="mono">{{ row.note.entry }}</b>
              <span class="small soft">{{ row.note.why }}</span>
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
}

.matrix {
  width: 100%;
  table-layout: fixed;
}

.turns {
  width: 104px;
  height: 40px;
  padding-left: 8px;
}

.column {
  width: var(--column);
  padding-right: 4px;
  overflow: hidden;
  font-size: var(--size-small);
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
  padding: 0 0 0 16px;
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

.down .log-cell {
  opacity: 0.6;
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
