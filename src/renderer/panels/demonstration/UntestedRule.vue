<script setup lang="ts">
import { localize } from '../../kit/text.ts'
import { useRules } from '../../stores/run/rules.ts'
import ShowMe from './ShowMe.vue'

const rules = useRules()
</script>

<template>
  <div v-if="rules.untested" class="untested" data-testid="untested-rule">
    <span class="truncate" :title="localize(rules.untested.text)">{{ localize(rules.untested.text) }}</span>
    <ShowMe :rule="rules.untested.rule.id" is-brief />
  </div>
</template>

<style scoped>
.untested {
  display: flex;
  align-items: center;
  gap: 8px;
  color: var(--unknown);
}
</style>
