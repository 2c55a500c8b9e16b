<script setup lang="ts">
/**
 * A moment of the Raft sandbox. test/unit/report/home-picture.test.ts draws it from a run, so that the first screen loads
 * no protocol, layout or texts for it. It is inlined, because an image would get neither the theme nor the fonts.
 */
import { useTemplateRef, watchPostEffect } from 'vue'
import { currentLanguage } from '../../kit/text/text.ts'

const pictures = import.meta.glob<string>('./picture/*.svg', {
  query: '?raw',
  import: 'default',
  eager: true,
})
const frame = useTemplateRef<HTMLElement>('frame')

watchPostEffect(() => {
  const svg = pictures[`./picture/${currentLanguage.value}.svg`] ?? pictures['./picture/en.svg']!
  frame.value?.replaceChildren(new DOMParser().parseFromString(svg, 'text/html').querySelector('svg')!)
})
</script>

<template>
  <div ref="frame" class="frame" />
</template>

<style scoped>
.frame {
  display: grid;
  padding: 10px 14px 6px;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
  cursor: default;
  user-select: none;
}
</style>
