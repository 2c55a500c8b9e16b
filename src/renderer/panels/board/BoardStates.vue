<script setup lang="ts">
import { computed } from 'vue'
import type { Position } from '../../../core/lab/board/board.ts'
import type { GivenState } from '../../../core/lab/board/given-state.ts'
import { rowText } from '../../../core/report/result/face-markup.ts'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'

/** The rows of the faces of the nodes that a given state describes, as one table. */
const { given, position } = defineProps<{ given: GivenState; position: Position }>()

const nodes = computed(() =>
  position.nodes
    .filter(({ node }) => given.nodes.includes(node))
    .map(({ node, up }) => ({ node, up, rows: position.tiles[node]?.rows ?? [] })),
)
</script>

<template>
  <div
    class="side-by-side"
    tabindex="0"
    role="group"
    :aria-label="t(`given.${given.play}.field`)"
    data-testid="states"
  >
    <table>
      <thead>
        <tr>
          <td />
          <th v-for="{ label } in nodes[0]!.rows" :key="label.key" scope="col">{{ localize(label) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ node, up, rows } in nodes" :key="node">
          <th scope="row" class="name">
            <b class="mono" :class="{ down: !up }">{{ node }}</b> {{ given.labels[node] }}
          </th>
          <td v-for="row in rows" :key="row.label.key">
            <span class="mono" :class="row.kind === 'text' && row.isBlank ? 'blank' : 'cell'">
              {{ rowText(row, currentLanguage) }}
            </span>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="../../kit/drawing/entry-cell.css" />
<style scoped src="./node-table.css" />
<style scoped>
.blank {
  display: block;
  line-height: 18px;
  text-align: center;
}

.cell {
  padding-inline: 10px;
}
</style>
