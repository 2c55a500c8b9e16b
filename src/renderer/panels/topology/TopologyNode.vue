<script setup lang="ts">
/** A node of the Cluster view, as a card or a circle with labels, and its badges. */
import { ContextMenuRoot, ContextMenuTrigger } from 'reka-ui'
import { computed } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import { definitionsIn } from '../../kit/glossary-terms.ts'
import { localize, t } from '../../kit/text.ts'
import { appearanceColour, nodeAppearance } from '../../stores/run/node-appearance.ts'
import { boxAround, type NodePosition } from '../../../core/diagram/geometry.ts'
import { ringLabel } from '../../../core/diagram/node-layout.ts'
import type { NodeSize } from '../../../core/diagram/region-layout.ts'
import type { RingMember } from './ring-arcs.ts'
import { formatSuspicions, type NodeSuspicion } from './suspicion.ts'
import { useNodeStatus, type BadgeDisplay } from './use-node-status.ts'
import { useNodeLabels } from './use-node-labels.ts'
import { durationText } from '../../kit/time-text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { usePendingFaults } from '../../stores/run/pending-faults.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useNodeAlias } from '../../stores/run/use-maelstrom-names.ts'
import { cardBox, type CardGeometry } from '../../../core/diagram/card-layout.ts'
import { emptyCard, type NodeCard as Card } from '../../../core/model/display/node-card.ts'
import { textWidth } from '../../../core/text/text-width.ts'
import { cardItemText } from './card-item-text.ts'
import NodeCard from './NodeCard.vue'
import NodeBadges from './NodeBadges.vue'
import NodeMenu from '../faults/NodeMenu.vue'
import { openContextMenu } from '../faults/open-context-menu.ts'

const {
  id,
  frame,
  position,
  radius,
  labelSize = ringLabel,
  suspicions = [],
  ringMember,
  geometry = null,
  card = emptyCard,
  leaders = [],
} = defineProps<{
  id: string
  frame: NodeFrame | undefined
  position: NodePosition
  radius: number
  labelSize?: NodeSize['label']
  /** The other nodes that suspect this node or have declared it dead. */
  suspicions?: readonly NodeSuspicion[]
  /** The node's part of the hash ring, if the protocol has a ring. */
  ringMember?: RingMember | undefined
  /** Null if the node is a circle. */
  geometry?: CardGeometry | null
  card?: Card | undefined
  /** The nodes that believe that they lead. */
  leaders?: readonly NodeFrame[]
}>()
const workbench = useWorkbench()
const selection = useSelection()
const pendingFaults = usePendingFaults()

const appearance = computed(() => nodeAppearance(frame))
const labels = useNodeLabels()
const statusOf = useNodeStatus()
const status = computed(() =>
  statusOf(frame, { atUs: workbench.nowUs, faults: workbench.faults, events: workbench.feedEvents }),
)
const role = computed(() => status.value.role)
/** The trailing space keeps the visible text a substring of the accessible name. */
const roleText = computed(() => `${role.value} `)
const aliasOf = useNodeAlias()
/** Maelstrom nodes have no epoch, so an alias can take its place. */
const epoch = computed(() => aliasOf(id)?.label ?? labels.epoch(frame))
/** How long the node has been down. */
const downtimeText = computed(() => {
  if (appearance.value !== 'down') return ''
  const crash = workbench.feedEvents.findLast(
    (event) => event.kind === 'crashed' && event.node === id && event.timeUs <= workbench.nowUs,
  )
  return crash === undefined ? '' : t('topology.ago', { time: durationText(workbench.nowUs - crash.timeUs) })
})
/** When a cross or pause symbol fills the circle, the id moves below it. */
const hasSymbol = computed(() => appearance.value === 'down' || appearance.value === 'paused')
const idIsBelow = computed(() => hasSymbol.value && labelSize.height > 0)
/** Around the ring a label has room to grow. Elsewhere it is cut to its size, and the tooltip has all of it. */
const isLabelBounded = computed(() => labelSize !== ringLabel)
const hasSecondLine = computed(
  () =>
    labelSize.height > 14 &&
    (!isLabelBounded.value || textWidth(downtimeText.value || epoch.value, { size: 10 }) <= labelSize.width),
)
const labelStyle = computed(() => ({
  marginTop: `${position.labelOffsetY ?? 0}px`,
  '--gap': `${labelSize.gap}px`,
  '--width': `${labelSize.width}px`,
  '--role-lines': labelSize.height > 28 ? 2 : 1,
}))
const suspectedText = computed(() =>
  suspicions.length === 0
    ? ''
    : t('topology.doubted', { who: formatSuspicions(suspicions, t('topology.dead')) }),
)
const percent = computed(() => (ringMember === undefined ? null : Math.round(100 * ringMember.share)))
const ringShareText = computed(() =>
  percent.value === null ? '' : t('topology.share', { percent: percent.value }),
)
const rivals = computed(() =>
  leaders.some(({ node }) => node === id) ? leaders.filter(({ node }) => node !== id) : [],
)
const isSuperseded = computed(() => rivals.value.some(({ view }) => view!.epoch > frame!.view!.epoch))
const badges = computed(() => {
  const badge = (icon: BadgeDisplay['icon'], text: string, label = text): BadgeDisplay => ({
    icon,
    tone: 'fault',
    text,
    label,
  })
  const nodes = rivals.value.map(({ node }) => node)
  const rivalry =
    nodes.length === 0
      ? []
      : [badge('fork', t('topology.rival', { nodes: nodes.join(' '), count: nodes.length }))]
  // A circle has a symbol for this.
  const isSuspected = geometry !== null && suspicions.length > 0
  const verdict = t(
    suspicions.some(({ state }) => state === 'dead') ? 'topology.dead' : 'card.mark.suspected',
  )
  return [
    ...status.value.badges,
    ...rivalry,
    ...(isSuspected ? [badge('eye', verdict, suspectedText.value)] : []),
  ]
})
const subtitle = computed(() =>
  [
    workbench.mode === 'empty' ? t('bench.notStarted') : downtimeText.value || epoch.value,
    card.status === null ? '' : localize(card.status),
    ringShareText.value,
  ]
    .filter((part) => part !== '')
    .join(' · '),
)
const label = computed(() =>
  [
    id,
    role.value,
    downtimeText.value || epoch.value,
    ringShareText.value,
    ...badges.value.map((badge) => badge.label),
    geometry === null ? suspectedText.value : '',
  ]
    .filter((part) => part !== '')
    .join(', '),
)
const epochDefinitions = computed(() => definitionsIn(epoch.value))
const tooltip = computed(() => {
  const first = suspectedText.value || aliasOf(id)?.hint
  // A card has its own tooltips.
  if (geometry !== null) return first
  return (
    [first ?? (isLabelBounded.value ? label.value : []), epochDefinitions.value].flat().join('\n') ||
    undefined
  )
})
/** The card's content, for screen readers. */
const description = computed(() =>
  [
    card.status === null ? [] : localize(card.status),
    [...card.cells, ...card.rows].map(cardItemText),
    card.omitsRows ? t('card.omitsRows') : [],
  ]
    .flat()
    .join('; '),
)
const box = computed(() => (geometry === null ? boxAround(position, radius) : cardBox(position, geometry)))
const bounds = computed(() =>
  Object.fromEntries(Object.entries(box.value).map(([name, px]) => [name, `${px}px`])),
)
/** A card has its badges on the edge that no link meets. */
const badgeTop = computed(() => {
  const { top, height } = box.value
  if (geometry === null) return top + height - 6
  return position.labelSide === 'above' ? top - 11 : top + height - 7
})
const hasCompactBadges = computed(() =>
  geometry === null
    ? radius < 18 ||
      (isLabelBounded.value && labelSize.width < 88) ||
      badges.value.length > 2 ||
      rivals.value.length > 0
    : badges.value.reduce((px, { text }) => px + 26 + textWidth(text, { size: 11, isBold: true }), 0) >
      geometry.width,
)
const colour = computed(() => ({ color: `var(--${appearanceColour(appearance.value)})` }))
</script>

<template>
  <ContextMenuRoot :modal="false">
    <ContextMenuTrigger as-child>
      <button
        class="node"
        :class="{ card: geometry !== null, superseded: isSuperseded, selected: selection.node === id }"
        type="button"
        :data-node="id"
        :aria-busy="pendingFaults.nodes.has(id)"
        :data-look="appearance"
        :aria-label="geometry === null ? label : undefined"
        :aria-description="geometry === null ? undefined : description"
        :title="tooltip"
        :style="bounds"
        @click="selection.inspect(id)"
        @contextmenu="selection.node = id"
        @keydown.f10.shift.prevent="openContextMenu"
        @pointerdown.stop
      >
        <span v-if="geometry !== null" class="hidden-text">{{ label }}</span>
        <NodeCard
          v-if="geometry !== null"
          v-bind="{ id, appearance, role, subtitle, card }"
          :definitions="epochDefinitions"
          :width="geometry.width"
          :height="geometry.height"
          aria-hidden="true"
        >
          <span
            v-if="ringMember !== undefined"
            class="swatch"
            :style="{ background: `var(--owner-${ringMember.colour})` }"
          />
        </NodeCard>
        <span
          v-else-if="!idIsBelow"
          class="id mono"
          :class="[appearance, { small: radius < 15, over: hasSymbol }]"
          >{{ id }}</span
        >
        <span
          v-if="labelSize.height > 0"
          class="words"
          :class="[position.labelSide, { bounded: isLabelBounded }]"
          :style="labelStyle"
          aria-hidden="true"
        >
          <span class="role" :class="appearance" :style="colour">
            <span v-if="idIsBelow" class="mono">{{ id }}</span>
            {{ roleText }}
          </span>
          <span v-if="hasSecondLine" class="epoch mono">
            {{ downtimeText || epoch }}
            <span v-if="ringMember !== undefined" class="share">
              <span class="swatch" :style="{ background: `var(--owner-${ringMember.colour})` }" />{{
                percent
              }}%
            </span>
          </span>
        </span>
      </button>
    </ContextMenuTrigger>
    <NodeBadges
      v-if="badges.length > 0"
      :badges="badges"
      :is-compact="hasCompactBadges"
      :style="{ left: `${position.x}px`, top: `${badgeTop}px` }"
    />
    <NodeMenu :node="id" />
  </ContextMenuRoot>
</template>

<style scoped>
.node {
  position: absolute;
  z-index: 3;
  padding: 0;
  border: 0;
  border-radius: 50%;
  background: transparent;
  touch-action: none;
}

.node[aria-busy='true'] {
  outline: 3px dashed var(--fault);
  outline-offset: 7px;
}

.node:focus-visible {
  outline-offset: 12px;
}

.card {
  border: 1px solid var(--line-strong);
  border-radius: 8px;
  background: var(--panel);
}

.card[data-look='leader'] {
  border-color: var(--state-leader);
}

.card.superseded {
  --state-leader: var(--violation);
}

.card:is([data-look='down'], [data-look='idle']) {
  border-style: dashed;
  background: var(--ground);
}

.card.selected {
  box-shadow: 0 0 0 2px var(--text);
}

.card:focus-visible,
.card[aria-busy='true'] {
  outline-offset: 3px;
}

.id {
  font-size: 14px;
  font-weight: 700;
}

.id.small {
  font-size: 10px;
}

.id.over {
  paint-order: stroke;
  -webkit-text-stroke: 4px var(--ground);
}

.id.leader {
  position: relative;
  top: 4px;
  color: var(--on-leader);
}

.words {
  position: absolute;
  display: grid;
  line-height: 14px;
  white-space: nowrap;
  pointer-events: none;
  /* A halo keeps the label readable over links and partition lines. */
  paint-order: stroke;
  stroke-linejoin: round;
  -webkit-text-stroke: 4px var(--ground);
}

.words.above,
.words.below {
  left: 50%;
  justify-items: center;
  transform: translateX(-50%);
}

.words.above {
  bottom: calc(100% + var(--gap));
}

.words.below {
  top: calc(100% + var(--gap));
}

.words.left,
.words.right {
  top: 50%;
  width: 96px;
  white-space: normal;
  transform: translateY(-50%);
}

.words.left {
  right: calc(100% + 20px);
  justify-items: flex-end;
}

.words.right {
  left: calc(100% + 20px);
  justify-items: flex-start;
}

.role {
  font-size: var(--size-small);
  font-weight: 600;
}

.role.leader {
  font-size: var(--size-text);
}

.bounded {
  width: var(--width);
  -webkit-text-stroke: 0;
}

.bounded .role {
  display: -webkit-box;
  max-width: var(--width);
  overflow: hidden;
  font-size: var(--size-small);
  white-space: normal;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: var(--role-lines);
}

.bounded .epoch {
  max-width: var(--width);
  overflow: hidden;
  font-family: inherit;
  text-overflow: ellipsis;
}

.epoch {
  font-size: var(--size-small);
  color: var(--text-soft);
}

.swatch {
  display: inline-block;
  width: 8px;
  height: 8px;
  margin-right: 3px;
  border-radius: 2px;
}
</style>
