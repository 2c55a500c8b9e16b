<script setup lang="ts">
/** The system under test: a built-in protocol, the user's own code, or real processes. The slot is beside it. */
import { computed } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { externalInfos } from '../../../core/protocol/_external/external-infos.ts'
import { systemProtocol } from '../../../core/protocol/_external/system-manifest.ts'
import { t } from '../../kit/text/text.ts'
import { useCodeFiles } from '../../stores/actions/use-code-files.ts'
import { useAdapter } from '../../stores/experiment/adapter.ts'
import { configLabel } from '../../stores/experiment/config-label.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useProtocolChoices } from '../../stores/experiment/use-protocol-choices.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import AdapterField from './AdapterField.vue'
import ConfigFields from './ConfigFields.vue'
import DraftChoiceField from './DraftChoiceField.vue'
import ProgramFields from './ProgramFields.vue'

/** Not a valid protocol id, so it cannot collide with one. */
const ownCode = 'own code'

const adapter = useAdapter()
const draft = useDraft()
const editor = useEditor()
const notices = useNotices()
const settings = useSettings()
const codeFiles = useCodeFiles()
const builtInChoices = useProtocolChoices()

const value = computed(() => (editor.experiment.code === undefined ? editor.experiment.protocol : ownCode))
const realSystem = computed(() => ({
  id: systemProtocol,
  title: value.value === systemProtocol ? editor.protocol!.title : 'system.title',
}))
const choices = computed(() => [
  {
    value: ownCode,
    label: value.value === ownCode ? t(editor.protocol!.title) : t('editor.ownCode'),
    group: t('code.family'),
  },
  ...[realSystem.value, ...externalInfos].map(({ id, title }) => ({
    value: id,
    label: t(title),
    group: t(settings.isWebEdition ? 'processes.familyInPage' : 'processes.family'),
    isDisabled: settings.isWebEdition,
  })),
  ...builtInChoices.value,
])

function choose(id: string): void {
  if (id === ownCode) return void codeFiles.useInDraft()
  const before = draft.experiment
  draft.setProtocol(id)
  if (id === systemProtocol) adapter.load().catch(notices.showError)
  const names = resetSettings(before, draft.experiment)
  if (names.length > 0) notices.notify(t('editor.reset', { settings: names.join(t('editor.separator')) }))
}

function resetSettings(before: Experiment, after: Experiment): string[] {
  const config = Object.keys(before.config).filter((name) => !(name in after.config))
  const names = [
    before.nodes !== after.nodes && t('editor.nodes'),
    before.workload !== after.workload && t('editor.workload'),
    before.mutant !== after.mutant && t('editor.mutant'),
    before.checks !== after.checks && t('editor.checks'),
    (before.detector ?? null) !== after.detector && t('detector.title'),
    ...config.map((name) => configLabel(t, before.protocol, name)),
  ]
  return [...new Set(names)].filter((name) => name !== false)
}
</script>

<template>
  <div>
    <div class="system">
      <DraftChoiceField
        class="headed"
        path="protocol"
        :label="t('editor.system')"
        :value="value"
        :choices="choices"
        @change="choose"
      />
      <slot />
    </div>
    <div v-if="editor.protocol?.external" class="external">
      <p v-if="settings.isWebEdition" class="section wrong">{{ t('start.needsApp') }}</p>
      <AdapterField v-else-if="value === systemProtocol" />
      <ProgramFields v-else-if="value === 'maelstrom'" />
      <p v-else-if="value === 'etcd'" class="section small soft">{{ t('processes.etcdNeeded') }}</p>
      <ConfigFields v-if="value === systemProtocol" />
    </div>
  </div>
</template>

<style scoped>
.system {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 56px;
  gap: 6px 8px;
}

/* The labels of both fields share the first row, their controls the second, and a problem takes a whole row. */
.system > :deep(.field) {
  display: contents;
}

.system :deep(label) {
  grid-row: 1;
  overflow: visible;
  white-space: nowrap;
}

.system :deep(:is(select, .input)) {
  grid-row: 2;
}

.external {
  margin: 4px -12px 0;
}
</style>
