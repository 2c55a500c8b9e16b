<script setup lang="ts">
import type { Outlook } from '../../../core/lab/board/given-state.ts'
import { localize } from '../../kit/text/text.ts'

/** The answer to the question that a given state poses. */
defineProps<{ outlook: Outlook }>()
</script>

<template>
  <div class="outlook" data-testid="outlook">
    <strong>{{ localize(outlook.answer) }}</strong>
    <p v-for="(detail, i) in outlook.details" :key="i">{{ localize(detail) }}</p>
  </div>
</template>

<style scoped>
.outlook {
  padding: 2px 8px;
  border-left: 3px solid var(--accent);
  background: var(--accent-ground);
}
</style>
