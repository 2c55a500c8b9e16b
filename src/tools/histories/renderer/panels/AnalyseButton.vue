<script setup lang="ts">
import { useAnalysis } from '../stores/analysis.ts'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useNavigation } from '../../../../renderer/stores/ui/navigation.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import Icon from '../../../../renderer/kit/Icon.vue'

/** Opens the operations of a run of the library on the Histories screen. */
const { id, title } = defineProps<{ id: string; title: string }>()
const analysis = useAnalysis()
const navigation = useNavigation()
const notices = useNotices()

async function open(): Promise<void> {
  navigation.go({ view: 'analysis' })
  await analysis.openStored({ kind: 'run', id }, title).catch(notices.showError)
}
</script>

<template>
  <button class="button" type="button" :aria-label="t('analysis.analyseRun', { name: title })" @click="open">
    <Icon name="target" />{{ t('analysis.analyse') }}
  </button>
</template>
