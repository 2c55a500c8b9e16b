<script setup lang="ts">
/** The legend of message marks, which opens a menu to show or hide each kind. */
import {
  DropdownMenuCheckboxItem,
  DropdownMenuContent,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import { messageName, messageTypesFor } from '../../../core/model/display/message-names.ts'
import { purposes } from '../../../core/model/display/purpose.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import type { ProtocolChoice } from '../../../core/protocol/contract.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { t } from '../../kit/text.ts'
import Icon from '../../kit/Icon.vue'
import MessageMark from './MessageMark.vue'
import { useShownPurposes, type MessageView } from './shown-purposes.ts'

const { view, experiment, samplingRatio, perSecond, isStill } = defineProps<{
  view: MessageView
  experiment: ProtocolChoice
  /** The sampling ratio: one in this many messages has a mark. */
  samplingRatio: number
  perSecond: number
  isStill: boolean
}>()
const { hidden, toggle } = useShownPurposes(view)

/** A label names the first message type, and as many more as fit into this many characters. */
const labelLengthMax = 20

/** One entry per purpose that the protocol's messages or its clients' requests have. */
const entries = computed(() => {
  const info = protocolInfoOf(experiment)
  // The protocol info of a user's protocol or program lists no message types.
  const hasUnlistedTypes = info.code !== undefined || info.external?.carriesMessages === true
  return purposes.flatMap((purpose) => {
    const types = messageTypesFor(info, purpose)
    const isUnnamed = purpose === 'request' || (purpose === 'other' && hasUnlistedTypes)
    if (types.length === 0 && !isUnnamed) return []
    const names = types.map((type) => messageName(info, type))
    const kind = t(`purpose.${purpose}`)
    return {
      purpose,
      label: isUnnamed ? kind : labelOf(names),
      tooltip: [kind, ...types.map((type, i) => explanationOf(type, names[i]!))].join('\n'),
    }
  })
})
const shownEntries = computed(() => entries.value.filter(({ purpose }) => !hidden.value.has(purpose)))
const example = computed(
  () => entries.value.find(({ purpose }) => purpose !== 'request')?.purpose ?? 'request',
)

/** The prefix of a wrapped message (`Raft.AppendEntries`) appears in the tooltip only. */
function labelOf(names: readonly string[]): string {
  const short = names.map((name) => name.slice(name.indexOf('.') + 1))
  const fitting = short.filter((_, i) => i === 0 || short.slice(0, i + 1).join(', ').length <= labelLengthMax)
  return fitting.join(', ') + (fitting.length < names.length ? '…' : '')
}

function explanationOf(type: string, name: string): string {
  const key = `${experiment.protocol}.message.${type}`
  if (!hasMessage(key)) return name
  const description = t(key)
  return description.startsWith(name) ? description : `${name} – ${description}`
}
</script>

<template>
  <div class="legend small" :class="view">
    <slot name="marks" />
    <span class="about" data-no-picture><slot /></span>
    <span v-if="isStill && perSecond > 0">{{ t('topology.perSecond', { count: perSecond }) }}</span>
    <template v-else>
      <span v-if="samplingRatio > 1" class="soft">{{ t('topology.sampled', { count: samplingRatio }) }}</span>
      <DropdownMenuRoot :modal="false">
        <DropdownMenuTrigger class="kinds" :title="t('topology.messagesHint')">
          <span class="summary">{{ t('topology.messages') }}</span>
          <span v-for="{ purpose, tooltip } in shownEntries" :key="purpose" class="purpose" :title="tooltip">
            <MessageMark :purpose="purpose" />
          </span>
          <Icon class="arrow" name="next" data-no-picture />
        </DropdownMenuTrigger>
        <DropdownMenuPortal>
          <DropdownMenuContent class="menu" side="top" align="end" :side-offset="4">
            <DropdownMenuCheckboxItem
              v-for="{ purpose, label, tooltip } in entries"
              :key="purpose"
              class="menu-item"
              :title="tooltip"
              :model-value="!hidden.has(purpose)"
              @update:model-value="toggle(purpose)"
              @select.prevent
            >
              <Icon name="check" :class="{ unchecked: hidden.has(purpose) }" /><MessageMark
                :purpose="purpose"
              />{{ label }}
            </DropdownMenuCheckboxItem>
            <p v-if="view === 'cluster'" class="menu-label purpose">
              <MessageMark :purpose="example" is-answer />{{ t('purpose.hollow') }}
            </p>
          </DropdownMenuContent>
        </DropdownMenuPortal>
      </DropdownMenuRoot>
    </template>
  </div>
</template>

<style scoped>
.legend {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 0 4px;
  min-height: 28px;
  padding: 0 12px;
  background: var(--ground);
  white-space: nowrap;
}

.kinds {
  display: flex;
  align-items: center;
  gap: 10px;
  height: 24px;
  padding: 0 4px;
  border: 0;
  border-radius: 4px;
  background: none;
  color: var(--text-soft);
  font-size: var(--size-small);
}

.kinds:hover {
  background: var(--hover);
}

.purpose {
  display: flex;
  align-items: center;
  gap: 4px;
}

.arrow {
  rotate: -90deg;
}

.unchecked {
  visibility: hidden;
}

.timeline {
  padding: 0;
  background: none;
}

.timeline :is(.about, .purpose) {
  display: none;
}

.about {
  flex: 1 1 150px;
  min-width: 0;
  padding: 0 4px;
  overflow: hidden;
  color: var(--text-soft);
  line-height: 13px;
  white-space: normal;
}

@media (width < 600px) {
  .about {
    flex-basis: 100%;
  }
}
</style>
