<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { computed } from 'vue'
import { isPersonalized } from '../../../core/lab/for-student.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { progressTotal } from '../../../core/lab/grading/progress-score.ts'
import { scoreText } from '../../../core/lab/grading/score.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useLabs } from '../../stores/library/labs.ts'

/** The student's points so far, and on request the scoring rule. */
const { lab } = defineProps<{ lab: Lab }>()
const labs = useLabs()

const score = computed(() => progressTotal(lab, labs.progress))
const text = computed(() => {
  const [shown, points] = [localize(scoreText(score.value)), score.value.pointsWithheld]
  return points === 0 ? shown : t('grading.withWithheld', { shown, points })
})
</script>

<template>
  <PopoverRoot v-if="score.pointsMax > 0 || isPersonalized(lab)">
    <PopoverTrigger class="button quiet small" data-testid="lab-points">{{ text }}</PopoverTrigger>
    <PopoverPortal>
      <PopoverContent :side-offset="4" :collision-padding="8" as-child>
        <div class="rule">
          <p>{{ t('grading.rule') }}</p>
          <slot />
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.rule {
  z-index: 20;
  width: 360px;
  max-width: calc(100vw - 16px);
  padding: 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  background: var(--panel);
}
</style>
