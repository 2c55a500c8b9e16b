<script setup lang="ts">
import { onMounted, useTemplateRef } from 'vue'
import { t } from '../../kit/text/text.ts'

/**
 * The placeholder for a step that follows an unanswered prediction or estimate. `number` is the unanswered step's
 * number.
 */
const { number } = defineProps<{ number: number }>()
defineEmits<{ go: [] }>()

// Takes the focus, because the previously focused button was removed with its step.
const back = useTemplateRef<HTMLElement>('back')
onMounted(() => back.value?.focus())
</script>

<template>
  <div>
    <p class="soft note" role="status">{{ t('labs.stepLocked', { number }) }}</p>
    <button
      ref="back"
      class="button primary"
      type="button"
      data-testid="go-to-prediction"
      @click="$emit('go')"
    >
      {{ t('labs.goToStep', { number }) }}
    </button>
  </div>
</template>

<style scoped>
.note {
  margin-bottom: 8px;
}
</style>
