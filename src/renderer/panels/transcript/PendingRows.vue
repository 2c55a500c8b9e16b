<script setup lang="ts">
/**
 * The events that can happen next in a paused run: the deliveries of the messages in flight, and the timers. A click makes
 * one happen now. A held message is one that an intervention keeps back until the user releases it.
 */
import { computed } from 'vue'
import { durationText } from '../../kit/text/time-text.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useMoves } from '../../stores/actions/use-moves.ts'
import { useInFlight } from '../../stores/run/cluster/in-flight.ts'
import { nameOf } from './row-words.ts'

const workbench = useWorkbench()
const moves = useMoves()
const notices = useNotices()
const inFlight = useInFlight()

/** The due time of a held message. */
const neverUs = Infinity
const shownMax = 12
/** This many scheduled events are shown however many messages are held. */
const scheduledMin = 3

interface PendingEvent {
  readonly key: string
  readonly name: string
  readonly location: string
  /** The node that handles the event. */
  readonly node: string
  /** `neverUs` if the message is held; undefined on the live driver, where it is unknown. */
  readonly dueUs: number | undefined
  readonly trigger: () => Promise<void>
}

const pending = computed<readonly PendingEvent[]>(() => {
  const { messages, timers } = inFlight.pending ?? { messages: [], timers: [] }
  const deliveries = messages.map(({ id, from, to, message, dueUs }, i): PendingEvent => ({
    key: `${id} ${i}`,
    name: t('transcript.deliver', { name: message.type }),
    location: `${nameOf(from)} → ${nameOf(to)}`,
    node: to,
    dueUs: dueUs === null ? neverUs : dueUs,
    async trigger() {
      if (moves.isUnreachable(from, to)) notices.notify(t('message.whyUnreachable', { from, to }))
      else await moves.deliver(id, { kind: 'handle', message: id, how: { kind: 'deliver' } })
    },
  }))
  const timerFirings = timers.map(({ node, timer, dueUs }): PendingEvent => ({
    key: `${node} ${timer}`,
    name: t('transcript.fire', { timer }),
    location: node,
    node,
    dueUs,
    trigger: () => moves.fire(node, timer),
  }))
  return [...deliveries, ...timerFirings]
})

const isHeld = ({ dueUs }: PendingEvent): boolean => dueUs === neverUs
const isAtPausedNode = ({ node }: PendingEvent): boolean =>
  workbench.nodes.some((frame) => frame.node === node && frame.paused)

/**
 * Held messages come first, because only the user releases them. The other events follow, soonest first, and last those of
 * paused nodes, which handle nothing.
 */
const shown = computed(() => {
  const held = pending.value.filter(isHeld)
  const scheduled = pending.value.filter((event) => !isHeld(event))
  const atRunningNodes = scheduled.filter((event) => !isAtPausedNode(event))
  const inOrder = [
    ...atRunningNodes.toSorted((a, b) => (a.dueUs ?? 0) - (b.dueUs ?? 0)),
    ...scheduled.filter(isAtPausedNode),
  ]
  return [...held, ...inOrder.slice(0, Math.max(scheduledMin, shownMax - held.length))]
})

function dueText(event: PendingEvent): string {
  const { dueUs } = event
  if (isHeld(event)) return t('message.held')
  if (isAtPausedNode(event)) return t('message.nodePaused')
  if (dueUs === undefined) return t('message.onWay')
  return `+${durationText(Math.max(0, dueUs - (inFlight.pending?.atUs ?? 0)))}`
}
</script>

<template>
  <section v-if="pending.length > 0" :aria-label="t('message.whatNext')">
    <ol>
      <li v-for="item in shown" :key="item.key">
        <button class="row soft" type="button" @click="notices.attempt(item.trigger)">
          <span>{{ item.location }}</span>
          <span class="truncate">{{ item.name }} · {{ dueText(item) }}</span>
        </button>
      </li>
    </ol>
    <p v-if="pending.length > shown.length" class="soft">
      {{ t('message.andMore', { count: pending.length - shown.length }) }}
    </p>
  </section>
</template>

<style scoped>
section {
  border-top: 1px dashed var(--line);
  font-size: 0.923em;
}

p {
  padding: 0 1em;
}
</style>
