<script setup lang="ts">
import { t } from '../../kit/text/text.ts'
import { historyShortcuts, shortcuts, withSystemKeys } from '../../kit/shortcuts.ts'

const groups = [
  { word: null, keys: shortcuts },
  { word: 'app.analysis', keys: historyShortcuts },
] as const
</script>

<template>
  <table class="keys">
    <tbody v-for="group in groups" :key="group.word ?? ''">
      <tr v-if="group.word">
        <th scope="rowgroup" colspan="2">{{ t(group.word) }}</th>
      </tr>
      <tr v-for="shortcut in group.keys" :key="shortcut.keys">
        <th scope="row">
          <span class="key">{{ withSystemKeys(shortcut.keys) }}</span>
        </th>
        <td>{{ t(shortcut.word) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.keys {
  margin-top: 8px;
}

th {
  width: 96px;
  padding: 4px 0;
}
</style>
