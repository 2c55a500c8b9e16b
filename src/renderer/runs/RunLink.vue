<script setup lang="ts">
import type { RunSummary } from '../../contract/run.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useRunTitle } from './use-run-title.ts'

/** A run's name and headline as one button. */
defineProps<{ run: RunSummary }>()
const { language } = useSpeech()
const titleOf = useRunTitle()
</script>

<template>
  <button class="title" type="button" :title="run.sentence[language]">
    <span class="name">{{ titleOf(run.name) }}</span>
    <span class="headline">{{ run.headline[language] }}</span>
  </button>
</template>

<style scoped>
.title {
  display: flex;
  flex-direction: column;
  max-width: 100%;
  padding: 0;
  border: 0;
  background: transparent;
  line-height: 18px;
  text-align: left;
}

.name {
  font-weight: 600;
}

.title:hover > .name {
  color: var(--accent);
  text-decoration: underline;
}

.title > span {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.headline {
  color: var(--text-soft);
}

@media (width < 600px) {
  .title > .headline {
    white-space: normal;
  }
}
</style>
