<script setup lang="ts">
/** The regions of a cluster's groups with their headings, and what passes between them. */
import { computed } from 'vue'
import type { Heading } from '../../../../core/diagram/grouping.ts'
import type { Regions } from '../../../../core/diagram/region-layout.ts'
import { bannerEm, regionShapes } from '../../../../core/diagram/region-shapes.ts'
import { currentLanguage } from '../../../kit/text/text.ts'

const { layout, fontPx } = defineProps<{ layout: Regions; fontPx: number }>()
const symbols = { ok: 'M-4 0l3 3 5-6', lost: 'M-3-3l6 6M3-3l-6 6', partial: 'M0-4v4M0 4v.1' }
const indentOf = ({ tone }: Heading): number => (tone === 'plain' ? 1 : bannerEm.indent - 0.2) * fontPx
const shapes = computed(() => regionShapes(layout, currentLanguage.value, fontPx))
</script>

<template>
  <g :font-size="fontPx" :stroke-width="fontPx / 7">
    <g
      v-for="({ left, top, width, height, outline, heading, lines, banner, members }, i) in shapes.regions"
      :key="i"
      :class="heading.tone"
      :data-group="members.join(' ')"
    >
      <rect
        v-if="outline !== 'none'"
        :class="outline"
        :x="left"
        :y="top"
        v-bind="{ width, height }"
        :rx="fontPx * 0.7"
      />
      <g v-if="banner !== null" class="banner" :transform="`translate(${left} ${top + 1.5 * fontPx})`">
        <g v-if="heading.tone !== 'plain'" :transform="`translate(${1.55 * fontPx})`">
          <circle class="first" r="8" />
          <path class="symbol" :d="symbols[heading.tone]" />
        </g>
        <text :x="indentOf(heading)" :y="0.45 * fontPx">
          <tspan class="first" :font-size="bannerEm.title * fontPx">{{ banner.title }}</tspan>
          <tspan
            :class="{ count: heading.title !== undefined && heading.lines.length === 1 }"
            v-bind="banner.isStacked ? { x: indentOf(heading), dy: 1.3 * fontPx } : { dx: 0.7 * fontPx }"
            >{{ banner.text }}</tspan
          >
        </text>
      </g>
      <template v-else>
        <text
          v-for="({ text, x, y }, row) in lines"
          :key="row"
          :class="{ first: row === 0 }"
          v-bind="{ x, y }"
        >
          {{ text }}
        </text>
      </template>
    </g>
    <path class="passing" :d="shapes.passing" />
    <path class="blocked" :d="shapes.blocked" />
  </g>
</template>

<style scoped>
rect {
  fill: none;
  stroke: var(--line);
  stroke-width: 1;
}

rect.cut {
  fill: var(--side-3);
}

.ok rect.cut {
  fill: var(--side-1);
}

.lost rect.cut {
  fill: var(--side-2);
}

text {
  fill: var(--text-soft);
  text-anchor: middle;
}

.banner text {
  text-anchor: start;
}

.count {
  visibility: var(--details, visible);
}

.symbol {
  stroke: var(--ground);
  stroke-width: 2;
}

.first {
  font-weight: 600;
}

.ok .first {
  fill: var(--ok);
}

.partial .first {
  fill: var(--state-candidate);
}

.lost .first {
  fill: var(--violation);
}

path {
  fill: none;
  stroke-linecap: round;
  stroke-linejoin: round;
}

.passing {
  stroke: var(--text);
}

.blocked {
  stroke: var(--fault);
}
</style>
