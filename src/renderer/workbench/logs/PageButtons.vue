<script setup lang="ts">
import Icon from '../../kit/Icon.vue'

/** Goes to what lies before and after the shown part, where there is anything. */
const { earlier, later } = defineProps<{ earlier: string | null; later: string | null }>()
const emit = defineEmits<{ turn: [by: 1 | -1] }>()
</script>

<template>
  <button
    v-if="earlier !== null"
    class="button quiet narrow"
    type="button"
    :aria-label="earlier"
    :title="earlier"
    @click="emit('turn', -1)"
  >
    <Icon name="back" />
  </button>
  <button
    v-if="later !== null"
    class="button quiet narrow"
    type="button"
    :aria-label="later"
    :title="later"
    @click="emit('turn', 1)"
  >
    <Icon name="next" />
  </button>
</template>
