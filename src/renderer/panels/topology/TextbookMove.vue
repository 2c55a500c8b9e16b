<script setup lang="ts">
/**
 * The button for the protocol's textbook move: the classic fault to try on it, such as a crash of the leader. The text
 * beside it says what the move is waiting for, then what to watch, and then what has happened. Without such a text, the slot is shown.
 */
import { computed } from 'vue'
import { localize, t } from '../../kit/text/text.ts'
import { useTextbookMove } from '../../stores/actions/use-textbook-move.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { momentName } from '../experiment/explanations.ts'

const workbench = useWorkbench()
const textbook = useTextbookMove()

/** Before it is made, the move waits for the cluster's first answers, and then for its moment in the protocol. */
const isWaiting = computed(() => textbook.stage === 'answers' || textbook.moment !== null)
const whatToWatch = computed(() => t(`textbook.${workbench.experiment.protocol}.watch`))
const status = computed(() => {
  if (!isWaiting.value) return textbook.remark === null ? '' : localize(textbook.remark)
  if (textbook.moment === null) return t('steer.awaitsAnswers')
  const moment = momentName(textbook.moment)
  return t(textbook.isTrafficOff ? 'steer.awaitsWithoutTraffic' : 'steer.awaits', { moment })
})

/** The second click of a double click would cancel the move. */
function onClick({ detail: clickCount }: MouseEvent): void {
  if (clickCount > 1) return
  if (isWaiting.value) textbook.cancel()
  else void textbook.start()
}
</script>

<template>
  <button
    v-if="textbook.move !== null && !textbook.hasFaults"
    class="button suggested"
    type="button"
    data-testid="textbook-move"
    :title="whatToWatch"
    @click="onClick"
  >
    {{ t(isWaiting ? 'steer.cancelMove' : `textbook.${workbench.experiment.protocol}.move`) }}
  </button>
  <strong
    v-if="status !== ''"
    class="fill truncate"
    role="status"
    data-testid="textbook-status"
    :title="status"
  >
    {{ status }}
  </strong>
  <slot v-else />
</template>

<style scoped>
.suggested {
  flex: none;
  min-height: calc(24 * var(--px));
  padding: 0 0.8em;
  border-color: var(--accent);
  background: var(--accent-ground);
  font-size: inherit;
  font-weight: 600;
}

.suggested,
strong {
  color: var(--accent);
}
</style>
