<script setup lang="ts">
/** Opens the files that are dropped anywhere on the page. */
import { useEventListener } from '@vueuse/core'
import { ref } from 'vue'
import { isSourceName } from '../../kit/files/file-name.ts'
import { t } from '../../kit/text/text.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { openFiles } from './open-files.ts'

const notices = useNotices()
const isOver = ref(false)

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') === true

function onDragOver(event: DragEvent): void {
  isOver.value = hasFiles(event)
  if (isOver.value) event.preventDefault()
}

function onDrop(event: DragEvent): void {
  isOver.value = false
  if (!hasFiles(event)) return
  const files: File[] = []
  for (const item of event.dataTransfer!.items) {
    const file = item.getAsFile()
    if (file === null) continue
    if (item.webkitGetAsEntry()?.isDirectory === true)
      notices.showError(t('app.droppedFolder', { name: file.name }))
    else files.push(file)
  }
  // An editor inserts the source that is dropped on it.
  const isOnEditor = event.target instanceof HTMLElement && event.target.isContentEditable
  if (isOnEditor && files.length === 1 && isSourceName(files[0]!.name)) return
  event.preventDefault()
  event.stopPropagation()
  openFiles(files).catch(notices.showError)
}

useEventListener(['dragenter', 'dragover'], onDragOver, { capture: true })
useEventListener('dragleave', ({ relatedTarget }) => (isOver.value &&= relatedTarget !== null))
useEventListener('drop', onDrop, { capture: true })
</script>

<template>
  <div v-if="isOver" class="outline" />
</template>

<style scoped>
.outline {
  position: fixed;
  inset: 4px;
  z-index: 70;
  border: 2px dashed var(--accent);
  border-radius: 6px;
  pointer-events: none;
}
</style>
