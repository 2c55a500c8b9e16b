<script setup lang="ts">
/** The settings that a system of real processes needs before it can run. It has no preview, so these fields take its place. */
import { computed } from 'vue'
import { systemProtocol } from '../../../../core/protocol/_external/system-manifest.ts'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useEditor } from '../../../../renderer/stores/run/editor.ts'
import { useSettings } from '../../../../renderer/stores/ui/settings.ts'
import LaunchedCommand from '../../../../renderer/panels/processes/LaunchedCommand.vue'
import AdapterField from './AdapterField.vue'
import ConfigFields from '../../../../renderer/panels/experiment/ConfigFields.vue'
import ProgramFields from './ProgramFields.vue'

const editor = useEditor()
const settings = useSettings()
const id = computed(() => editor.experiment.protocol)
</script>

<template>
  <form class="external" :aria-label="t('editor.system')" @submit.prevent>
    <p v-if="settings.isWebEdition" class="section wrong">{{ t('start.needsApp') }}</p>
    <AdapterField v-else-if="id === systemProtocol" />
    <ProgramFields v-else-if="id === 'maelstrom'" />
    <p v-else-if="id === 'etcd'" class="section small soft">{{ t('processes.etcdNeeded') }}</p>
    <ConfigFields v-if="id === systemProtocol" />
    <LaunchedCommand :experiment="editor.experiment" />
  </form>
</template>

<style scoped>
.external {
  max-width: 560px;
  margin-inline: -12px;
}
</style>
