<script setup lang="ts">
import { computed } from 'vue'
import type { Reason, Rule } from '../../../core/model/display/guide.ts'
import { localize, t } from '../../kit/text/text.ts'
import { addressColour } from '../board/address-colour.ts'
import { ruleNumber } from './rule-numbers.ts'

/** A node's reason, with the numbers of its rules. */
const { reason, rules } = defineProps<{ reason: Reason; rules: readonly Rule[] }>()
const numbers = computed(() => reason.rules.flatMap((id) => ruleNumber(rules, id) ?? []))
</script>

<template>
  <p class="reason" :style="{ '--own': addressColour(reason.node) }">
    <strong class="mono">{{ reason.node }}:</strong> {{ localize(reason.text) }}
    <span v-for="number in numbers" :key="number" class="rule small">
      {{ t('play.ruleNumber', { number }) }}
    </span>
    <slot />
  </p>
</template>

<style scoped>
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
