<script setup lang="ts">
import type { Purpose } from '../../../core/model/display/purpose.ts'
import { messageStyles } from './message-style.ts'

/** The symbol of a message. A response's is hollow. */
const { purpose, isAnswer = false } = defineProps<{ purpose: Purpose; isAnswer?: boolean }>()
</script>

<template>
  <svg class="mark" viewBox="-7 -7 14 14" aria-hidden="true">
    <path
      :d="messageStyles[purpose].outline"
      :fill="isAnswer ? 'none' : `var(--${messageStyles[purpose].colour})`"
      :stroke="`var(--${messageStyles[purpose].colour})`"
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
