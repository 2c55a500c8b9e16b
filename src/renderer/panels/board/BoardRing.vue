<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { Move } from '../../../core/lab/board/board.ts'
import type { RingPicture } from '../../../core/model/display/ring-picture.ts'
import { readOf, ringDrawing } from '../../../core/report/lab/board-ring.ts'
import HashRing from '../../kit/drawing/HashRing.vue'
import { useElementSize } from '../../kit/element-size.ts'
import { t } from '../../kit/text/text.ts'

/** The hash ring, as large as its place allows. A click on a key reads it. */
const { ring, legalMoves = [] } = defineProps<{ ring: RingPicture; legalMoves?: readonly Move[] }>()
const emit = defineEmits<{ move: [move: Move] }>()

const namePx = 60
const { width, height } = useElementSize(useTemplateRef<HTMLElement>('place'), { width: 420, height: 340 })
const radius = computed(() =>
  Math.max(90, Math.min(250, width.value / 2 - namePx - 4, height.value / 2 - 34)),
)
const drawing = computed(() => {
  const { keys, ...rest } = ringDrawing(ring)
  const buttonOf = (index: number) => {
    const key = ring.keys[index]!
    const move = readOf(key, legalMoves)
    return move && { button: { move: move.text, label: t('ring.read', { key: key.name, node: key.server }) } }
  }
  return { ...rest, keys: keys.map((key, index) => ({ ...key, ...buttonOf(index) })) }
})

function read({ target }: Event): void {
  const name = (target as Element).closest('[data-key]')?.getAttribute('data-key')
  const key = ring.keys.find((candidate) => candidate.name === name)
  const move = key && readOf(key, legalMoves)
  if (move !== undefined) emit('move', move)
}
</script>

<template>
  <div ref="place" class="ring" data-testid="ring">
    <svg @click="read" @keydown.enter.space.prevent="read">
      <HashRing
        v-bind="{ ...drawing, radius, namePx }"
        :transform="`translate(${width / 2} ${height / 2})`"
      />
    </svg>
  </div>
</template>

<style scoped>
.ring {
  position: relative;
  min-height: 304px;
}

svg {
  position: absolute;
  width: 100%;
  height: 100%;
  overflow: visible;
}

:deep([data-key]:has([role='button'])) {
  cursor: pointer;
}

:deep([data-key]:hover [role='button'] rect) {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
