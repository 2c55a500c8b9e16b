<script setup lang="ts">
import { computed } from 'vue'
import type { Move, Position } from '../../../core/lab/puzzle.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import { outcomeText, requestText } from './puzzle-text.ts'

/** A client, with its operations and the requests that the student may issue for it. */
const { state, legalMoves = [] } = defineProps<{
  state: Position['clients'][number]
  legalMoves?: readonly Move[]
}>()
defineEmits<{ move: [move: Move] }>()

const icons = { ok: 'check', fail: 'cross', info: 'question' } as const
const requests = computed(() =>
  legalMoves.flatMap((move) =>
    move.kind === 'request' && move.client === state.client
      ? [{ move, text: t('board.button.request', { operation: requestText(move.operation) }) }]
      : [],
  ),
)
</script>

<template>
  <div class="client" role="group" :aria-label="state.client" :data-party="state.client">
    <strong>{{ t('board.client') }} <span class="mono">{{ state.client }}</span></strong>
    <p v-for="(entry, i) in state.operations" :key="i" class="operation">
      {{ requestText(entry.operation) }}
      <span class="answer" :class="entry.outcome === 'ok' ? 'ok' : 'soft'">
        <Icon :name="entry.outcome === null ? 'wait' : icons[entry.outcome]" />{{ outcomeText(entry) }}
      </span>
    </p>
    <button
      v-for="{ move, text } in requests"
      :key="move.text"
      class="button"
      type="button"
      :data-move="move.text"
      @click="$emit('move', move)"
    >
      <Icon name="run" />{{ text }}<span v-if="move.node" class="mono soft">→ {{ move.node }}</span>
    </button>
    <span v-if="state.operations.length + requests.length === 0" class="soft">{{ t('board.idle') }}</span>
  </div>
</template>

<style scoped>
.client,
.operation {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 10px;
}

.client {
  padding: 4px 10px;
  border: 1px solid var(--line-strong);
  border-radius: 8px;
  background: var(--panel);
}

.answer {
  gap: 4px;
  white-space: normal;
}
</style>
