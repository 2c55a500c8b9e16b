<script setup lang="ts">
/** A report's HTML in a frame that runs no scripts. Its content is replaced in place, which keeps the scroll position and adds no step to Back. */
import { useEventListener } from '@vueuse/core'
import { shallowRef, watchEffect } from 'vue'

const { html } = defineProps<{ html: string; title: string }>()
const emit = defineEmits<{ escape: [] }>()
const page = shallowRef<Document | null>(null)

watchEffect(() => {
  if (page.value === null) return
  const report = new DOMParser().parseFromString(html, 'text/html')
  page.value.documentElement.lang = report.documentElement.lang
  page.value.head.replaceChildren(...report.head.querySelectorAll('title, style'))
  page.value.body.replaceChildren(...report.body.childNodes)
  for (const link of page.value.querySelectorAll('a')) link.removeAttribute('href')
})
useEventListener(page, 'keydown', ({ key }: KeyboardEvent) => key === 'Escape' && emit('escape'))
</script>

<template>
  <iframe
    :title="title"
    sandbox="allow-same-origin"
    srcdoc="<!doctype html>"
    @load="page = ($event.target as HTMLIFrameElement).contentDocument"
  />
</template>

<style scoped>
iframe {
  width: 100%;
  height: 100%;
  border: 0;
  color-scheme: light;
}
</style>
