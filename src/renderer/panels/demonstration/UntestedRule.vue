<script setup lang="ts">
import { localize } from '../../kit/text/text.ts'
import { useRules } from '../../stores/run/cluster/rules.ts'
import ShowMe from './ShowMe.vue'

const rules = useRules()
</script>

<template>
  <div v-if="rules.untested" class="untested" data-testid="untested-rule">
    <span :title="localize(rules.untested.text)">{{ localize(rules.untested.text) }}</span>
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

span {
  display: -webkit-box;
  overflow: hidden;
  line-height: 1.16;
  white-space: normal;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
</style>
