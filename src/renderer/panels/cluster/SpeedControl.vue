<script setup lang="ts">
/** The speed of the run in progress, or of a recording's playback. */
import { computed, ref, useId } from 'vue'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import ControlNote from './ControlNote.vue'

/** `isCompact`: a drop-down list, for a row with little room. */
defineProps<{ isCompact: boolean }>()
const workbench = useWorkbench()
const notices = useNotices()
const name = useId()

const speed = computed(() => workbench.speed)
/** A speed that a program has set is shown among the usual ones. */
const choices = computed(() => {
  const canHurry = !workbench.isInProgress || driverCapabilities[workbench.experiment.driver].hasVirtualTime
  return [...new Set([...(canHurry ? [10] : []), 1, 0.1, 0.02, speed.value])].sort((a, b) => b - a)
})
const dismissedUs = ref(0)

function labelOf(choice: number): string {
  if (choice === 1) return t('steer.realTime')
  if (choice > 1) return t('steer.faster', { factor: choice })
  return t('steer.slower', { factor: Number((1 / choice).toPrecision(3)) })
}

async function choose({ target }: Event): Promise<void> {
  const chosen = Number((target as HTMLInputElement | HTMLSelectElement).value)
  await notices.attempt(() => workbench.setSpeed(chosen))
}
</script>

<template>
  <div class="speed">
    <select v-if="isCompact" :value="speed" :aria-label="t('bench.speed')" @change="choose">
      <option v-for="choice in choices" :key="choice" :value="choice">{{ labelOf(choice) }}</option>
    </select>
    <div v-else class="segments" role="radiogroup" :aria-label="t('bench.speed')">
      <label v-for="choice in choices" :key="choice" class="segment">
        <input type="radio" :name="name" :value="choice" :checked="choice === speed" @change="choose" />
        {{ labelOf(choice) }}
      </label>
    </div>
    <ControlNote v-if="workbench.sleptUs > dismissedUs" @close="dismissedUs = workbench.sleptUs">
      {{ t('run.slept', { seconds: Math.ceil(workbench.sleptUs / 1_000_000) }) }}
    </ControlNote>
  </div>
</template>

<style scoped>
.speed {
  display: flex;
  flex: none;
}

.segment {
  padding: 0 8px;
}

.segment:has(:checked) {
  border-color: var(--accent);
  background: var(--accent-ground);
}
</style>
