<script setup lang="ts">
import { computed } from 'vue'
import type { Lab } from '../../../../core/lab/lab.ts'
import { isScored } from '../../../../core/lab/grading/score.ts'
import { t } from '../../../kit/text/text.ts'
import { useLabs } from '../../../stores/library/labs.ts'

/** Opens the next step, if there is one. It is the main button once the open step asks for nothing more. */
const { lab } = defineProps<{ lab: Lab }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()

const isDone = computed(() => {
  const step = lab.steps[index.value]
  return step === undefined || !isScored(step) || labs.progress.passed.includes(step.id)
})
</script>

<template>
  <button
    v-if="index < lab.steps.length - 1"
    class="button next"
    :class="{ primary: isDone }"
    type="button"
    @click="index++"
  >
    {{ t('labs.next') }}
  </button>
</template>

<style scoped>
.next {
  margin-left: auto;
}
</style>
