<script setup lang="ts">
import { splitFormulas } from '../../../core/lab/display/formulas.ts'
import Formula from './Formula.vue'

/** Plain text whose formulas are typeset. For Markdown, use Prose. */
const { text } = defineProps<{ text: string }>()
</script>

<template>
  <span>
    <template v-for="(part, i) in splitFormulas(text)" :key="i">
      <template v-if="typeof part === 'string'">{{ part }}</template>
      <Formula v-else :tex="part.tex" :display="part.display" />
    </template>
  </span>
</template>
