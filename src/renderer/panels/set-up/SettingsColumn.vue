<script setup lang="ts">
/** The settings of the experiment, the most telling ones first. */
import { computed } from 'vue'
import { strategiesOf } from '../../../core/protocol/_parts/strategy.ts'
import { completeConfig } from '../../../core/protocol/contract.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import ConfigFields from '../experiment/ConfigFields.vue'
import EditorLock from '../experiment/EditorLock.vue'
import EditorToolbar from '../experiment/EditorToolbar.vue'
import NodeCountField from '../experiment/NodeCountField.vue'
import PresetDescription from '../experiment/PresetDescription.vue'
import SystemField from '../experiment/SystemField.vue'
import LaunchedCommand from '../processes/LaunchedCommand.vue'
import AllSettings from './AllSettings.vue'
import ClientSettings from './ClientSettings.vue'
import NetworkSettings from './NetworkSettings.vue'
import StrategyField from './StrategyField.vue'

const draft = useDraft()
const editor = useEditor()

const strategies = computed(() => (editor.protocol === null ? [] : strategiesOf(editor.protocol)))
/** A user's protocol has few settings, and they take the place of the strategies. */
const hasOwnSettings = computed(() => Object.keys(editor.experiment.code?.manifest.config ?? {}).length > 0)
const configProblem = computed(() => {
  const { protocol } = editor
  const { config, nodes } = editor.experiment
  const problem = protocol?.configProblem(completeConfig(protocol.configFields, config), nodes) ?? null
  return problem === null ? '' : localize(problem)
})
</script>

<template>
  <form class="settings-column" :aria-label="t('stage.setup')" @submit.prevent>
    <div class="groups">
      <EditorLock />
      <p v-if="draft.problem" class="wrong" role="alert">{{ draft.problem }}</p>
      <SystemField><NodeCountField class="nodes" /></SystemField>
      <LaunchedCommand class="wide" :experiment="editor.experiment" />
      <StrategyField
        v-for="(strategy, i) in strategies"
        :key="`${editor.experiment.protocol} ${strategy.name}`"
        :strategy="strategy"
        :is-first="i === 0"
      />
      <div v-if="hasOwnSettings" class="wide"><ConfigFields /></div>
      <p v-if="configProblem" :class="{ wrong: !editor.experiment.unsafe }" role="alert">
        {{ configProblem }}
      </p>
      <ClientSettings />
      <NetworkSettings />
      <AllSettings />
      <PresetDescription />
    </div>
    <EditorToolbar />
  </form>
</template>

<style scoped>
.settings-column {
  display: flex;
  flex-direction: column;
  border-right: 1px solid var(--line);
  background: var(--panel);
}

.groups {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 16px;
  overflow: hidden auto;
  padding: 16px 20px;
}

.wide {
  margin-inline: -12px;
}

.groups :deep(:is(h2, .headed > label)) {
  color: var(--text);
  font-size: 14px;
  font-weight: 600;
  line-height: 20px;
}

.groups :deep(.headed) {
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: 0;
}

.groups :deep(:is(.headed, .nodes) :is(select, input)) {
  min-height: 30px;
  border-radius: 6px;
}

.groups :deep(:is(.small, .wrong)) {
  font-size: 12px;
}
</style>
