<script setup lang="ts">
import Icon from '../../kit/Icon.vue'

/** A step's marker: a number, filled for the current step, a tick once it is done, and a padlock while it is locked. */
const { number, state } = defineProps<{
  number: number | null
  state: 'open' | 'now' | 'done' | 'answered' | 'locked'
}>()
</script>

<template>
  <span class="mark small" :class="state">
    <Icon v-if="state === 'done'" name="check" /><Icon v-else-if="state === 'locked'" name="lock" /><template
      v-else
      >{{ number }}</template
    >
  </span>
</template>

<style scoped>
.mark {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 23px;
  height: 23px;
  border: 1px solid var(--line-strong);
  border-radius: 50%;
  background: var(--panel);
  font-weight: 600;
}

.now {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
}

.answered {
  background: var(--line);
}

.done {
  border-color: var(--ok);
  color: var(--ok);
}
</style>
