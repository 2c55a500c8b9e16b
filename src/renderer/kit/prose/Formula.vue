<script setup lang="ts">
import { useTemplateRef, watchPostEffect } from 'vue'
import { showFormula } from './show-formula.ts'

/** A TeX formula, within the line or, with `display`, centred on a line of its own. */
const { tex, display = false } = defineProps<{ tex: string; display?: boolean }>()
const box = useTemplateRef<HTMLElement>('box')

watchPostEffect(() => {
  if (box.value !== null) void showFormula(box.value, tex, display)
})
</script>

<template>
  <span ref="box" class="formula" />
</template>
