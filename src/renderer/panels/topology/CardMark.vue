<script setup lang="ts">
import type { CardMark } from '../../../core/model/display/node-card.ts'
import Icon from '../../kit/Icon.vue'

defineProps<{ kind: CardMark['kind'] }>()
const icons = { done: 'check', open: 'question', refused: 'cross' } as const
</script>

<template>
  <Icon class="mark" :class="kind" :name="icons[kind]" />
</template>

<style scoped>
.mark {
  flex: none;
  width: 13px;
  height: 13px;
  stroke-width: 2;
}

.done {
  color: var(--ok);
}

.open {
  color: var(--unknown);
}

.refused {
  color: var(--fault);
}
</style>
