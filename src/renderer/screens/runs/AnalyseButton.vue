<script setup lang="ts">
import { t } from '../../kit/text/text.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import Icon from '../../kit/Icon.vue'
import { tools } from '../../stores/tools.ts'

/** Opens the operations of a run of the library on the Histories screen. */
const { id, title } = defineProps<{ id: string; title: string }>()
const navigation = useNavigation()
const notices = useNotices()

async function open(): Promise<void> {
  navigation.go({ view: 'analysis' })
  await tools.histories?.openRun(id, title).catch(notices.showError)
}
</script>

<template>
  <button
    v-if="tools.histories"
    class="button"
    type="button"
    :aria-label="t('analysis.analyseRun', { name: title })"
    @click="open"
  >
    <Icon name="target" />{{ t('analysis.analyse') }}
  </button>
</template>
