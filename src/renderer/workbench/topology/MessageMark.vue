<script setup lang="ts">
import type { Purpose } from '../../../core/model/purpose.ts'
import { messageLooks } from './message-look.ts'

/** The symbol of a message. A response's is hollow. */
const { purpose, isAnswer = false } = defineProps<{ purpose: Purpose; isAnswer?: boolean }>()
</script>

<template>
  <svg class="mark" viewBox="-7 -7 14 14" aria-hidden="true">
    <path
      :d="messageLooks[purpose].outline"
      :fill="isAnswer ? 'none' : `var(--${messageLooks[purpose].colour})`"
      :stroke="`var(--${messageLooks[purpose].colour})`"
      stroke-width="1.6"
    />
  </svg>
</template>

<style scoped>
.mark {
  flex: none;
  width: 14px;
  height: 14px;
}
</style>
