<script setup lang="ts">
import type { PresetComparison } from '../../../contract/preset.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import Icon from '../../kit/Icon.vue'
import { currentLanguage } from '../../kit/text/text.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'

/** Compares a preset without and with its deciding setting. */
const { experiment, comparison } = defineProps<{ experiment: Experiment; comparison: PresetComparison }>()
const openComparison = useOpenComparison()
</script>

<template>
  <button
    class="button compare"
    type="button"
    :title="comparison.effect[currentLanguage]"
    @click="openComparison.changes(experiment, [comparison.setting])"
  >
    <Icon name="fork" />{{ comparison.label[currentLanguage] }}
  </button>
</template>

<style scoped>
.compare {
  margin: 6px 0 2px;
}
</style>
