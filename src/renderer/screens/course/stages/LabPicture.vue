<script setup lang="ts">
/** A step's own picture, in place of a cluster that has nothing to show yet. */
import type { LocalizedText } from '../../../../core/lab/lab.ts'
import Prose from '../../../kit/prose/Prose.vue'
import { currentLanguage } from '../../../kit/text/text.ts'

defineProps<{ picture: LocalizedText }>()
</script>

<template>
  <div class="picture">
    <Prose class="content" :text="picture[currentLanguage]" />
  </div>
</template>

<style scoped>
.picture {
  display: flex;
  height: 100%;
  padding: 24px;
  overflow: auto;
}

.content {
  max-width: 820px;
  margin: auto;
  font-size: 1.1em;
}
</style>
