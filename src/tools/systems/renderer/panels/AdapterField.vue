<script setup lang="ts">
/** The adapter of a real system. It cannot be typed: the user chooses it in a dialog or on the command line. */
import { computed } from 'vue'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useSystemTest } from '../stores/use-system-test.ts'
import { useAdapter } from '../stores/adapter.ts'
import { useEditor } from '../../../../renderer/stores/run/editor.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { useSettings } from '../../../../renderer/stores/ui/settings.ts'
import { useQuery } from '../../../../renderer/stores/host/use-query.ts'
import ReadFailure from '../../../../renderer/kit/ReadFailure.vue'

const adapter = useAdapter()
const editor = useEditor()
const notices = useNotices()
const settings = useSettings()
const startTest = useSystemTest()
const hasDialog = computed(() => settings.about?.shell === 'window')
const hint = computed(() => {
  if (adapter.path !== null) return 'system.adapterWarning'
  return hasDialog.value ? 'system.chooseAdapter' : 'system.serveAdapter'
})
const { error } = useQuery(adapter.refresh, () => [])
</script>

<template>
  <div v-if="editor.lock === null" class="section small" data-testid="adapter">
    <code v-if="adapter.path !== null" class="mono">{{ adapter.path }}</code>
    <ReadFailure v-if="error" :error="error" />
    <p v-else class="soft">{{ t(hint) }}</p>
    <button v-if="hasDialog" class="button" type="button" @click="adapter.choose().catch(notices.showError)">
      {{ t('processes.choose') }}
    </button>
    <button
      v-if="adapter.path !== null"
      class="button"
      type="button"
      :title="t('system.reloadHint')"
      @click="adapter.load().catch(notices.showError)"
    >
      {{ t('system.reload') }}
    </button>
    <button
      v-if="adapter.path !== null"
      class="button"
      type="button"
      :title="t('episode.buttonHint')"
      :disabled="editor.isBusy"
      @click="startTest"
    >
      {{ t('episode.button') }}
    </button>
  </div>
</template>

<style scoped>
code {
  overflow-wrap: anywhere;
}

p {
  margin: 0 0 4px;
}

.button + .button {
  margin-left: 8px;
}
</style>
