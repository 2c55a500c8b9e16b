<script setup lang="ts">
/** The state of a user's node on its card. A node without one, such as a crashed node, shows its disk. */
import { computed } from 'vue'
import type { CodeBoardView } from '../../../contract/code-board.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { logEntries } from '../../kit/state-rows.ts'
import StateTree from '../../kit/StateTree.vue'
import { localize, t } from '../../kit/text/text.ts'

const { node, view, fieldsMax } = defineProps<{ node: NodeId; view: CodeBoardView; fieldsMax: number }>()

const status = computed(() => view.position.nodes.find((item) => item.node === node)!)
/** The card's head shows these. */
const headFields = ['role', 'term']
const tree = computed(() => {
  const { state, disk } = view.nodes[node]!
  const own = view.at === 0 ? [] : view.changes.filter((change) => change.node === node)
  const [writes, changes] = [true, false].map((onDisk) => own.filter(({ isOnDisk }) => isOnDisk === onDisk))
  if (state === null) return { state: disk, changes: writes!, pinned: undefined }
  if (state.kind === 'scalar') return { state, changes: changes!, pinned: undefined }
  const inHead = status.value.view?.epochText ? headFields : []
  // The log and a field that the move changed on one node come first on all, so that they can be compared.
  const logs = state.entries.filter(({ value }) => logEntries(value) !== null).map(({ key }) => key)
  const changed = view.busiestFields.filter(
    (name) =>
      !inHead.includes(name) && view.changes.some(({ path, isOnDisk }) => !isOnDisk && path[0] === name),
  )
  const names = [
    ...new Set([
      ...logs,
      ...changed.slice(0, 1),
      ...view.busiestFields,
      ...state.entries.map(({ key }) => key),
    ]),
  ]
  const filled = state.entries.filter(({ value }) => value.kind === 'scalar' || value.size > 0)
  const pinned = names
    .filter((name) => !inHead.includes(name) && filled.some(({ key }) => key === name))
    .slice(0, fieldsMax)
  // The disk is one more field, which opens only on request: the caption lists its writes.
  const entries = [...state.entries, { key: t('codeBoard.disk'), value: disk }]
  return { state: { ...state, entries, size: state.size + 1 }, changes: changes!, pinned }
})
</script>

<template>
  <p v-if="status.view?.trouble" class="trouble small">{{ localize(status.view.trouble) }}</p>
  <template v-else>
    <p v-if="view.nodes[node]!.state === null" class="note soft small">
      {{ t(status.up ? 'codeBoard.unsaved' : 'codeBoard.diskOnly') }}
    </p>
    <StateTree class="state" v-bind="tree" />
  </template>
</template>

<style scoped>
.state {
  max-height: 330px;
  margin: 0 4px;
  overflow: hidden auto;
}

.note {
  padding: 0 8px;
}

.trouble {
  max-height: 120px;
  padding: 0 8px;
  overflow: hidden;
  color: var(--violation);
  overflow-wrap: anywhere;
}
</style>
