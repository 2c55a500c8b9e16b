<script setup lang="ts">
/** The heading above the topology, and below it a node's own reason. */
import { computed, useTemplateRef } from 'vue'
import { textWidth } from '../../../core/text/text-width.ts'
import { useElementSize } from '../../kit/element-size.ts'
import { scaled, useStageScale } from '../../kit/stage-scale.ts'
import TermText from '../../kit/TermText.vue'
import { t } from '../../kit/text.ts'
import { useDiskWatch } from '../../stores/run/on-disk.ts'
import { useHeading } from './use-heading.ts'

const heading = useHeading()
useDiskWatch()
const scale = useStageScale()
const { width } = useElementSize(useTemplateRef<HTMLElement>('root'))

/** A long title is set smaller, and then on two lines, of which one is the reason's. */
const titlePx = { full: 21, oneLine: 16, twoLines: 15 }
const fittingPx = computed(() =>
  Math.floor(width.value / scale.value / textWidth(heading.value.title, { size: 1, isBold: true })),
)
const isLong = computed(() => width.value > 0 && fittingPx.value < titlePx.oneLine)
const fontSize = computed(() =>
  scaled(isLong.value ? titlePx.twoLines : Math.min(titlePx.full, fittingPx.value || titlePx.full)),
)

/** The title, split at the user's own requests. */
const parts = computed(() => {
  const { title, requests } = heading.value
  const found: { readonly text: string; readonly isOwn: boolean }[] = []
  let rest = title
  for (const request of requests) {
    const at = rest.indexOf(request)
    if (at < 0) continue
    found.push({ text: rest.slice(0, at), isOwn: false }, { text: request, isOwn: true })
    rest = rest.slice(at + request.length)
  }
  return [...found, { text: rest, isOwn: false }]
})
</script>

<template>
  <div ref="root" :class="{ long: isLong }">
    <h2 aria-live="polite" data-testid="heading" :style="{ fontSize }" :title="heading.title">
      <template v-for="({ text, isOwn }, i) in parts" :key="i">
        <span v-if="isOwn" class="own">{{ text }}</span>
        <TermText v-else :text="text" />
      </template>
    </h2>
    <p data-testid="reason" :title="heading.line">
      <b v-if="heading.speaker !== null">{{ t('heading.speaker', { node: heading.speaker }) }}</b>
      <TermText :text="heading.line" />
    </p>
  </div>
</template>

<style scoped>
h2,
p {
  display: -webkit-box;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
}

h2 {
  color: var(--text);
  line-height: calc(29 * var(--px));
  -webkit-line-clamp: 1;
}

p {
  color: var(--text-soft);
  font-size: calc(14 * var(--px));
  line-height: calc(17.5 * var(--px));
  -webkit-line-clamp: 2;
}

.long h2 {
  line-height: calc(20 * var(--px));
  -webkit-line-clamp: 2;
}

.long p {
  -webkit-line-clamp: 1;
}

.own {
  color: var(--own-request);
}

b {
  margin-right: 0.4em;
  color: var(--text);
  font-family: var(--mono-family);
  line-height: 1;
}
</style>
