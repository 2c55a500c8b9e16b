<script setup lang="ts">
import { computed } from 'vue'
import type { HeldMessage, Move, Position } from '../../../core/lab/puzzle.ts'
import { messageName } from '../../../core/model/message-names.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import { addressColour } from './address-colour.ts'
import { contentText } from './puzzle-text.ts'

/** A message that waits beside its recipient. The whole card delivers it. */
const { protocol, held, clients, legalMoves } = defineProps<{
  protocol: ProtocolInfo
  held: HeldMessage
  clients: Position['clients']
  legalMoves: readonly Move[]
  /** Says how to deliver it, for a student who has not moved yet. */
  hasCue: boolean
}>()
defineEmits<{ move: [move: Move] }>()

const actionKeys = { deliver: 'message.deliver', duplicate: 'message.double', drop: 'message.drop' } as const
const type = computed(() => messageName(protocol, held.message.type))
const content = computed(() => contentText(protocol, held, clients))
const actions = computed(() =>
  Object.entries(actionKeys).flatMap(([kind, key]) => {
    const move = legalMoves.find(
      (legal) => legal.kind === kind && 'message' in legal && legal.message.id === held.id,
    )
    const subject = t('board.message', { type: type.value, from: held.from, to: held.to })
    return move === undefined
      ? []
      : [{ move, text: t(key), label: t('board.label', { action: t(key), subject }) }]
  }),
)
</script>

<template>
  <li class="message" :data-message="held.id" :style="{ '--sender': addressColour(held.from) }">
    <p class="head">
      <strong>{{ type }}</strong>
      <span class="mono route">{{ held.from }}→{{ held.to }}</span>
      <button
        v-for="{ move, text, label } in actions"
        :key="move.kind"
        :class="move.kind === 'deliver' ? 'deliver' : 'button other small'"
        type="button"
        :data-move="move.text"
        :title="move.kind === 'deliver' ? text : undefined"
        :aria-label="label"
        :aria-description="content"
        @click="$emit('move', move)"
      >
        <Icon v-if="move.kind === 'deliver'" name="next" /><template v-else>{{ text }}</template>
      </button>
    </p>
    <p class="content">{{ content }}</p>
    <span v-if="hasCue" class="cue small" aria-hidden="true">{{ t('board.cue') }}</span>
  </li>
</template>

<style scoped>
/* The board sets --toward: 1 if the recipient is on the right, and -1 if it is on the left. */
.message {
  position: relative;
  padding: 4px calc(17px + 11px * var(--toward)) 6px calc(19px - 9px * var(--toward));
  border: 1px solid var(--sender);
  border-radius: 6px;
  background: var(--raised);
  animation: arrive 240ms ease-out;
}

.message:has(.deliver:hover, .deliver:focus-visible) {
  background: var(--accent-ground);
}

.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 6px;
  min-height: 24px;
}

.route {
  margin-right: auto;
  color: var(--text-soft);
  font-size: var(--size-small);
}

.content {
  font-size: var(--message-size, 12px);
  line-height: 1.35;
  overflow-wrap: anywhere;
}

.deliver {
  position: absolute;
  inset: 0;
  display: flex;
  justify-content: end;
  padding: 0;
  border: 0;
  border-radius: 5px;
  background: none;
  scale: var(--toward) 1;
}

.deliver .icon {
  width: 20px;
  height: 100%;
  padding: 0 2px;
  border-radius: 0 5px 5px 0;
  background: var(--sender);
  color: var(--ground);
  stroke-width: 2.2;
}

.cue {
  position: absolute;
  top: -11px;
  left: 50%;
  padding: 0 8px;
  border-radius: 8px;
  background: var(--accent);
  color: var(--on-accent);
  font-weight: 600;
  white-space: nowrap;
  pointer-events: none;
  translate: -50%;
}

.other {
  position: relative;
  min-height: 24px;
  padding: 0 6px;
  border-color: transparent;
  color: var(--text-soft);
  text-decoration: underline;
  text-underline-offset: 2px;
}

@keyframes arrive {
  from {
    translate: calc(-24px * var(--toward)) 0;
  }
}
</style>
