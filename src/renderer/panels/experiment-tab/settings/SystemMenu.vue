<script setup lang="ts">
/** The system under test: a built-in protocol, the user's own code, or real processes. */
import { computed } from 'vue'
import { externalInfos } from '../../../../core/protocol/_external/external-infos.ts'
import { systemProtocol } from '../../../../core/protocol/_external/system-manifest.ts'
import { t } from '../../../kit/text/text.ts'
import { useCodeFiles } from '../../../stores/actions/use-code-files.ts'
import { useProtocolChoices } from '../../../stores/experiment/use-protocol-choices.ts'
import { useEditor } from '../../../stores/run/editor.ts'
import { useNotices } from '../../../stores/ui/notices.ts'
import { useSettings } from '../../../stores/ui/settings.ts'
import SettingsMenu from './SettingsMenu.vue'
import { useValues, type ValueChoice } from './use-values.ts'
import ValueList from './ValueList.vue'
import { tools } from '../../../stores/tools.ts'

/** Not a valid protocol id, so it cannot collide with one. */
const ownCode = 'own code'

const editor = useEditor()
const notices = useNotices()
const settings = useSettings()
const codeFiles = useCodeFiles()
const builtInChoices = useProtocolChoices()

const { comparesSystems, summaryOf, setValues } = useValues()

const choices = computed((): ValueChoice[] => {
  const { protocol, code } = editor.experiment
  const ownTitle = editor.protocol?.title ?? protocol
  const realSystem = { id: systemProtocol, title: protocol === systemProtocol ? ownTitle : 'system.title' }
  return [
    // A user's protocol may have the id of a built-in one.
    ...builtInChoices.value.filter(({ value }) => code === undefined || value !== protocol),
    code === undefined
      ? { value: ownCode, label: t('editor.ownCode'), group: t('code.family'), isSingle: true }
      : { value: protocol, label: t(ownTitle), group: t('code.family') },
    ...(tools.systems ? [realSystem, ...externalInfos] : []).map(({ id, title }) => ({
      value: id,
      label: t(title),
      group: t(settings.isWebEdition ? 'processes.familyInPage' : 'processes.family'),
      isSingle: true,
      isDisabled: settings.isWebEdition,
    })),
  ]
})
const summary = computed(() =>
  summaryOf('protocol', (id) => choices.value.find(({ value }) => value === id)?.label ?? String(id)),
)

function choose(id: string): void {
  if (id === ownCode) return void codeFiles.useInDraft()
  const isNew = id !== editor.experiment.protocol
  setValues('protocol', [id])
  if (isNew && id === systemProtocol) tools.systems?.loadAdapter().catch(notices.showError)
}
</script>

<template>
  <SettingsMenu
    :title="t('editor.system')"
    :summary="summary"
    :is-compared="comparesSystems"
    :width="620"
    data-testid="system-settings"
  >
    <ValueList
      path="protocol"
      :title="t('editor.system')"
      :choices="choices"
      :on-use="(id) => choose(String(id))"
    />
  </SettingsMenu>
</template>
