<script setup lang="ts">
/** Ways in which a run probably did not test what was meant. */
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import { localize } from '../../kit/text/text.ts'

defineProps<{ warnings: readonly CatalogueText[] }>()
</script>

<template>
  <p v-for="(warning, i) in warnings" :key="i" class="warning">
    {{ localize(warning) }}
  </p>
</template>

<style scoped>
.warning {
  margin-block: 4px;
  color: var(--unknown);
}
</style>
