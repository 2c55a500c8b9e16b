<script setup lang="ts">
/**
 * Displays the command or endpoints that an experiment was run with (the stored field `launched`). They are never
 * executed from here.
 */
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { t } from '../../kit/text/text.ts'

defineProps<{ experiment: Experiment }>()
</script>

<template>
  <p v-if="experiment.launched !== undefined" class="launched small" data-testid="launched">
    <span class="soft">{{ t('processes.launched') }}</span>
    <code class="mono">{{ experiment.launched }}</code>
  </p>
</template>

<style scoped>
.launched {
  padding: 4px 12px;
}

code {
  display: block;
  max-height: 96px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
  overflow-y: auto;
}
</style>
