<script setup lang="ts">
/** The consistent-hashing ring with its named keys, around the origin of an SVG. It reads no store. */
import type { RingKey, RingMember } from '../../../core/diagram/ring-arcs.ts'
import { ringMarkup, type RingLesson } from '../../../core/report/result/ring-markup.ts'
import { currentLanguage } from '../text/text.ts'
import { MarkupView } from './markup-view.ts'

/** As in `DrawnRing`. */
const {
  keyCount = undefined,
  selected = null,
  lesson = undefined,
} = defineProps<{
  members: readonly RingMember[]
  keys: readonly RingKey[]
  keyCount?: number
  radius: number
  namePx: number
  selected?: string | null
  lesson?: RingLesson
}>()
</script>

<template>
  <g>
    <MarkupView
      :markup="ringMarkup({ members, keys, keyCount, radius, namePx, selected, lesson }, currentLanguage)"
    />
  </g>
</template>
