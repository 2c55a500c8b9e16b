<script setup lang="ts">
import { computed } from 'vue'
import { sayHeadline, sayWhole } from '../../core/words/story.ts'
import { shortTimes } from '../../core/words/speak.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useStory } from './story.ts'

/** What the whole run came to, in the place of what has just happened. */
const { language } = useSpeech()
const story = useStory()
const headline = computed(() => sayHeadline(story.told?.headline ?? [], language.value))
const lines = computed(() =>
  shortTimes((story.told?.lines ?? []).map((one) => sayWhole(one, language.value)).join(' ')),
)
</script>

<template>
  <div aria-live="polite" data-testid="story-head">
    <strong :title="headline">{{ headline }}</strong>
    <span class="soft" :title="lines">{{ lines }}</span>
  </div>
</template>
