<script setup lang="ts">
import { computed } from 'vue'
import Term from './Term.vue'
import { glossaryParts } from './glossary-terms.ts'

/**
 * Text whose technical terms show their glossary definitions on hover. The terms are not tab stops, because captions
 * change during a run.
 */
const { text } = defineProps<{ text: string }>()

const parts = computed(() => glossaryParts(text))
</script>

<template>
  <template v-for="(part, i) in parts" :key="i">
    <Term v-if="part.term !== null" :name="part.term" skips-tab>{{ part.text }}</Term>
    <template v-else>{{ part.text }}</template>
  </template>
</template>
