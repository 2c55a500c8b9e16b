<script setup lang="ts">
import { computed } from 'vue'
import type { RunSummary } from '../../contract/run.ts'
import Icon from './Icon.vue'
import { currentLanguage } from './text/text.ts'
import { dataTones, toneIcons } from './verdict-state.ts'

/** Shows a run's answer to "Was the data safe?". */
const { run } = defineProps<{ run: Pick<RunSummary, 'data' | 'dataText'> }>()
const tone = computed(() => dataTones[run.data ?? 'unknown'])
</script>

<template>
  <span class="answer" :class="tone"
    ><Icon :name="toneIcons[tone]" />{{ run.dataText[currentLanguage] }}</span
  >
</template>
