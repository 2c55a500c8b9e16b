<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { purposeOf, purposes } from '../../core/model/purpose.ts'
import { cardOf } from '../../core/protocol/cards.ts'
import MessageMark from './MessageMark.vue'
import { useShownPurposes } from './shown-purposes.ts'

const { protocol, oneOf, perSecond, isStill } = defineProps<{
  protocol: string
  /** One of so many messages has a mark. */
  oneOf: number
  perSecond: number
  isStill: boolean
}>()
const { t } = useI18n()
const { hidden, toggle } = useShownPurposes()

/** What this system's messages are for, and those of its clients. */
const known = computed(() => {
  const { messages } = cardOf(protocol)
  const own = new Set(Object.keys(messages).map((type) => purposeOf(messages, type).purpose))
  return purposes.filter((purpose) => purpose === 'request' || own.has(purpose))
})
const example = computed(() => known.value.find((purpose) => purpose !== 'request') ?? 'request')
</script>

<template>
  <div class="legend small">
    <span class="about" data-no-picture><slot /></span>
    <span v-if="isStill && perSecond > 0">{{ t('topology.perSecond', { count: perSecond }) }}</span>
    <template v-else>
      <span v-if="oneOf > 1" class="soft">{{ t('topology.sampled', { count: oneOf }) }}</span>
      <button
        v-for="purpose in known"
        :key="purpose"
        type="button"
        class="purpose"
        :aria-pressed="!hidden.has(purpose)"
        @click="toggle(purpose)"
      >
        <MessageMark v-if="!hidden.has(purpose)" :purpose="purpose" />{{ t(`purpose.${purpose}`) }}
      </button>
      <span class="purpose"><MessageMark :purpose="example" is-answer />{{ t('purpose.hollow') }}</span>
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

.purpose {
  display: inline-flex;
  align-items: center;
  gap: 4px;
  height: 24px;
  padding: 0 4px;
  border: 0;
  background: none;
  color: var(--text-soft);
  font-size: var(--size-small);
}

/* What is left out can be added. */
.purpose[aria-pressed='false']::before {
  content: '+';
}

.about {
  flex: 1;
  min-width: 0;
  padding: 0 4px;
  overflow: hidden;
  color: var(--text-soft);
  text-overflow: ellipsis;
}

@media (width < 600px) {
  .about {
    flex-basis: 100%;
  }
}
</style>
