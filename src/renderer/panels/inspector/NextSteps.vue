<script setup lang="ts">
import { computed } from 'vue'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { purposeOf, type Purpose } from '../../../core/model/display/purpose.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import Icon from '../../kit/Icon.vue'
import { durationText } from '../../kit/time-text.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import MessageMark from '../topology/MessageMark.vue'
import { useSelection } from '../../stores/run/selection.ts'
import { useMoves } from '../../stores/actions/use-moves.ts'
import { useInFlight } from '../../stores/run/in-flight.ts'

/** The events that can happen next in a paused run, soonest first. A click triggers one. */
const workbench = useWorkbench()
const moves = useMoves()
const selection = useSelection()
const notices = useNotices()
const inFlight = useInFlight()

const shownMax = 12

interface PendingEvent {
  readonly key: string
  readonly style: { readonly purpose: Purpose; readonly isAnswer: boolean } | null
  readonly name: string
  readonly location: string
  /** The node that handles the event. */
  readonly node: string
  /** Infinite if the message is held; undefined on the live driver, where it is unknown. */
  readonly dueUs: number | undefined
  readonly messageId: number | null
  readonly trigger: () => Promise<void>
}

const hasVirtualTime = computed(() => driverCapabilities[workbench.experiment.driver].hasVirtualTime)
const pending = computed<readonly PendingEvent[]>(() => {
  const { messages, timers } = inFlight.pending ?? { messages: [], timers: [] }
  const purposes = protocolInfoOf(workbench.experiment).messages
  const deliveries = messages.map(({ id, from, to, message, dueUs }, i): PendingEvent => ({
    key: `${id} ${i}`,
    style: purposeOf(purposes, message.type),
    name: message.type,
    location: `${from} → ${to}`,
    node: to,
    dueUs: dueUs === null ? Infinity : dueUs,
    messageId: id,
    async trigger() {
      if (moves.isUnreachable(from, to)) notices.notify(t('message.whyUnreachable', { from, to }))
      else await moves.deliver(id, { kind: 'handle', message: id, how: { kind: 'deliver' } })
    },
  }))
  const timerFirings = timers.map(({ node, timer, dueUs }): PendingEvent => ({
    key: `${node} ${timer}`,
    style: null,
    name: t('message.timer', { timer }),
    location: node,
    node,
    dueUs,
    messageId: null,
    trigger: () => moves.fire(node, timer),
  }))
  return [...deliveries, ...timerFirings].sort((a, b) => dueTimeOf(a) - dueTimeOf(b))
})
/** A paused node handles nothing, so its events come after all others that are not held. */
const waitsForNode = ({ node, dueUs }: PendingEvent): boolean =>
  dueUs !== Infinity && workbench.nodes.some((frame) => frame.node === node && frame.paused)
const dueTimeOf = (event: PendingEvent): number =>
  waitsForNode(event) ? Number.MAX_VALUE : (event.dueUs ?? 0)
/** Held messages are always listed, because only the user releases them. */
const shown = computed(() => {
  const held = pending.value.filter(({ dueUs }) => dueUs === Infinity)
  const scheduled = pending.value.slice(0, pending.value.length - held.length)
  return [...scheduled.slice(0, Math.max(3, shownMax - held.length)), ...held]
})

function dueText(event: PendingEvent): string {
  const { dueUs } = event
  if (waitsForNode(event)) return t('message.nodePaused')
  if (dueUs === undefined) return t('message.onWay')
  if (dueUs === Infinity) return t('message.held')
  return `+${durationText(Math.max(0, dueUs - (inFlight.pending?.atUs ?? 0)))}`
}
</script>

<template>
  <section v-if="inFlight.pending !== null" class="next" :aria-label="t('message.whatNext')">
    <strong class="title">{{ t('message.whatNext') }}</strong>
    <p v-if="pending.length === 0" class="soft about">{{ t('message.nothingNext') }}</p>
    <ol v-else>
      <li v-for="(item, i) in shown" :key="item.key">
        <button
          class="one"
          type="button"
          :class="{
            first: i === 0 && hasVirtualTime,
            chosen: item.messageId === selection.message?.id,
          }"
          @click="notices.attempt(item.trigger)"
        >
          <MessageMark v-if="item.style !== null" :is-answer="item.style.isAnswer" />
          <Icon v-else name="wait" />
          <span class="name">{{ item.name }}</span>
          <span class="mono soft">{{ item.location }}</span>
          <span class="mono when">{{ dueText(item) }}</span>
        </button>
      </li>
    </ol>
    <p class="soft small about">
      <template v-if="pending.length > shown.length"
        >{{ t('message.andMore', { count: pending.length - shown.length }) }} ·
      </template>
      {{ t(hasVirtualTime ? 'message.stepTakes' : 'message.letArrive') }}
    </p>
  </section>
</template>

<style scoped>
.next {
  flex: none;
  padding: 8px 0;
  border-bottom: 1px solid var(--line);
}

.title {
  display: block;
  padding: 0 12px 4px;
}

.one {
  display: flex;
  align-items: center;
  gap: 8px;
  width: 100%;
  height: 26px;
  padding: 0 12px;
  border: 0;
  background: none;
  text-align: left;
  white-space: nowrap;
}

.one:hover {
  background: var(--hover);
}

.first {
  background: var(--raised);
  font-weight: 600;
}

.chosen {
  box-shadow: inset 3px 0 0 var(--accent);
}

.name {
  flex: 1;
  overflow: hidden;
  text-overflow: ellipsis;
}

.when {
  min-width: 60px;
  text-align: right;
}

.about {
  padding: 4px 12px 0;
}
</style>
