<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import type { HeldMessage, Move, Position } from '../../../core/lab/board/board.ts'
import type { Address } from '../../../core/model/identity.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { t } from '../../kit/text/text.ts'
import BoardMessage from './BoardMessage.vue'

/** The messages that wait for one recipient. If they are many, those of a link are stacked below the oldest. */
const {
  protocol,
  messages,
  legalMoves,
  cued,
  messagesMax = undefined,
} = defineProps<{
  protocol: ProtocolInfo
  messages: readonly HeldMessage[]
  clients: Position['clients']
  legalMoves: readonly Move[]
  cued: { readonly id: number; readonly text: string } | null
  /** Replaces the stacks: so many messages are drawn, and one button shows the others. */
  messagesMax?: number | undefined
}>()
defineEmits<{ move: [move: Move]; point: [id: number | null] }>()

const unstackedMax = 3
const opened = reactive(new Set<Address>())
const showsAll = ref(false)
/** The suggested message, and then the newest that can be delivered. */
const foremost = computed(() => {
  if (messagesMax === undefined) return messages
  const deliverable = new Set(legalMoves.flatMap((move) => (move.kind === 'deliver' ? move.message.id : [])))
  const rank = ({ id }: HeldMessage): number => (id === cued?.id ? 2 : Number(deliverable.has(id)))
  const ranked = messages.toReversed().sort((first, second) => rank(second) - rank(first))
  return messages.filter((held) => held.id === cued?.id || ranked.indexOf(held) < messagesMax)
})
const listed = computed(() => (showsAll.value ? messages : foremost.value))
const links = computed(() =>
  [...new Set(listed.value.map(({ from }) => from))].map((from) => {
    const all = listed.value.filter((held) => held.from === from)
    const top = all.filter(({ id }, index) => index === 0 || id === cued?.id)
    const stackedCount =
      messagesMax === undefined && messages.length > unstackedMax ? all.length - top.length : 0
    return { from, stackedCount, shown: stackedCount > 0 && !opened.has(from) ? top : all }
  }),
)
/** In a large cluster in which every node writes to every other, only the oldest link is shown at first. */
const unfoldedLinksMax = 4
const showsAllLinks = ref(false)
const shownLinks = computed(() =>
  protocol.family !== 'byzantine' || links.value.length <= unfoldedLinksMax || showsAllLinks.value
    ? links.value
    : links.value.filter(({ shown }, index) => index === 0 || shown.some(({ id }) => id === cued?.id)),
)
const foldedCount = computed(
  () => listed.value.filter((held) => !shownLinks.value.some(({ from }) => from === held.from)).length,
)
</script>

<template>
  <ul class="messages">
    <template v-for="{ from, stackedCount, shown } in shownLinks" :key="from">
      <BoardMessage
        v-for="held in shown"
        :key="held.id"
        v-bind="{ protocol, held, clients, legalMoves }"
        :cue="held.id === cued?.id ? cued.text : null"
        @move="$emit('move', $event)"
        @pointerenter="$emit('point', held.id)"
        @focusin="$emit('point', held.id)"
        @pointerleave="$emit('point', null)"
        @focusout="$emit('point', null)"
      />
      <li v-if="stackedCount > 0" class="rest">
        <button
          class="small"
          type="button"
          data-stop
          :aria-expanded="opened.has(from)"
          @click="opened.delete(from) || opened.add(from)"
        >
          {{ t(opened.has(from) ? 'board.fewer' : 'board.more', { count: stackedCount, from }) }}
        </button>
      </li>
    </template>
    <li v-if="foldedCount > 0" class="rest">
      <button class="small" type="button" data-stop @click="showsAllLinks = true">
        {{ t('board.moreMessages', { count: foldedCount }) }}
      </button>
    </li>
    <li v-if="foremost.length < messages.length" class="rest" :class="{ alone: listed.length === 0 }">
      <button class="small" type="button" data-stop :aria-expanded="showsAll" @click="showsAll = !showsAll">
        {{
          showsAll
            ? t('board.fewerMessages')
            : t(listed.length === 0 ? 'board.messageCount' : 'board.moreMessages', {
                count: messages.length - listed.length,
              })
        }}
      </button>
    </li>
  </ul>
</template>

<style scoped>
.messages {
  display: grid;
  gap: 4px;
}

.rest {
  position: relative;
  margin: -4px 6px 0;
}

.rest button {
  width: 100%;
  min-height: 24px;
  border: 1px solid var(--line-strong);
  border-top: 0;
  border-radius: 0 0 6px 6px;
  background: var(--panel);
}

.alone {
  margin: 0;
}

.alone button {
  border-top: 1px solid var(--line-strong);
  border-radius: 6px;
}
</style>
