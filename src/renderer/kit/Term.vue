<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import Hint from './Hint.vue'

/** A technical term that shows its glossary definition on hover or focus. `name` is its key in the glossary. */
const { name } = defineProps<{ name: string; skipsTab?: boolean }>()
const { t } = useI18n()
</script>

<template>
  <Hint :text="t(`glossary.${name}`)">
    <span class="term" :tabindex="skipsTab ? undefined : 0"><slot>{{ t(`terms.${name}`) }}</slot></span>
  </Hint>
</template>
