<script setup lang="ts">
/** A part of a step's panel. Its rule reaches the panel's edges. */
const { title = '' } = defineProps<{ title?: string }>()
</script>

<template>
  <section class="lab-section">
    <h3 v-if="title">{{ title }}</h3>
    <slot />
  </section>
</template>

<style scoped>
.lab-section {
  margin: 10px -16px 0;
  padding: 10px 16px 0;
  border-top: 1px solid var(--line);
}

h3 {
  margin: 0 0 4px;
  font-size: var(--size-text);
}
</style>
