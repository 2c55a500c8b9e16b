<script setup lang="ts">
import { computed } from 'vue'
import { singleMoves, type MadeMove } from '../../../core/lab/board.ts'
import type { PlayView } from '../../../core/lab/saved-play.ts'
import { messageName } from '../../../core/model/display/message-names.ts'
import { commaList } from '../../../core/narrative/name-list.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { localize, t } from '../../kit/text.ts'
import { addressColour } from '../board/address-colour.ts'
import { effectLines, moveText } from '../board/board-text.ts'
import { ruleNumber } from './rule-numbers.ts'

/** The reasons that the nodes gave in these moves, each with its rules. Several moves are named one by one. */
const {
  view,
  moves,
  isBrief = false,
} = defineProps<{
  view: PlayView
  moves: readonly MadeMove[]
  /** Only reasons, beside a caption that tells the rest. */
  isBrief?: boolean
}>()

const protocol = computed(() => protocolInfoOf(view.play.experiment))
const items = computed(() => {
  const single = singleMoves(moves)
  const isNamed = single.length > 1 || single[0] !== moves[0]
  return single
    .filter(({ reasons }) => !isBrief || reasons.length > 0)
    .map((made) => ({
      cause: isNamed ? moveText(protocol.value, made.move) : null,
      reasons: made.reasons.map(({ node, text, rules }) => ({
        node,
        text: localize(text),
        numbers: rules.flatMap((id) => ruleNumber(view.rules, id) ?? []),
      })),
      lines: isBrief ? [] : otherLines(made, isNamed),
    }))
})

/** A message that is sent needs no line, since it is on the board or is delivered in a later line. */
function otherLines({ move, events, reasons }: MadeMove, isNamed: boolean): string[] {
  const sent = events.filter((event) => event.kind === 'sent')
  const lost = events.flatMap((event) => {
    if (event.kind !== 'dropped') return []
    const type = sent.find(({ id }) => id === event.id)?.message.type
    const link = `${event.from}→${event.to}`
    if (type !== undefined) return `${messageName(protocol.value, type)} ${link}`
    return move.kind === 'isolate' || move.kind === 'reconnect' ? link : []
  })
  const losses = lost.length > 0 ? [t('play.lostMessages', { messages: commaList(lost) })] : []
  const outcomes = events.flatMap((event) =>
    event.kind === 'completed' ? t(`play.completed.${event.outcome}`, { client: event.client }) : [],
  )
  const isTold = reasons.length + outcomes.length > 0 || isNamed || 'node' in move || move.kind === 'drop'
  return [...losses, ...outcomes, ...(isTold ? [] : effectLines(protocol.value, events, view.play.hidden))]
}
</script>

<template>
  <ul v-if="items.length > 0" class="effects" :aria-label="t('play.effects')" data-testid="reasons">
    <li v-for="({ cause, reasons, lines }, i) in items" :key="i">
      <p v-if="cause" class="soft cause">{{ cause }}</p>
      <p
        v-for="({ node, text, numbers }, j) in reasons"
        :key="j"
        class="reason"
        :style="{ '--own': addressColour(node) }"
      >
        <strong class="mono">{{ node }}:</strong> {{ text }}
        <span v-for="number in numbers" :key="number" class="rule small">
          {{ t('play.ruleNumber', { number }) }}
        </span>
      </p>
      <p v-for="line in lines" :key="line">{{ line }}</p>
    </li>
  </ul>
</template>

<style scoped>
.effects {
  display: grid;
  gap: 2px;
}

.cause {
  font-size: 12px;
}

.reason {
  padding-left: 8px;
  border-left: 3px solid var(--own);
}

.rule {
  margin-right: 4px;
  padding: 1px 6px;
  border-radius: 8px;
  background: var(--accent-ground);
  white-space: nowrap;
}
</style>
