<script setup lang="ts">
import Hint from '../Hint.vue'
import { t } from '../text/text.ts'

/** A technical term that shows its glossary definition on hover or focus. `name` is its key in the glossary. */
const { name } = defineProps<{ name: string; skipsTab?: boolean }>()
</script>

<template>
  <Hint :text="t(`glossary.${name}`)">
    <span class="term" :tabindex="skipsTab ? undefined : 0"><slot>{{ t(`terms.${name}`) }}</slot></span>
  </Hint>
</template>
