<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { computed } from 'vue'
import { isPersonalized } from '../../../core/lab/for-student.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { progressScore } from '../../../core/lab/grading/progress-score.ts'
import { isScored, scoreText, stepScore, totalScore } from '../../../core/lab/grading/score.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useLabs } from '../../stores/library/labs.ts'

/** The student's points so far, and on request the scoring rule. */
const { lab } = defineProps<{ lab: Lab }>()
const labs = useLabs()

const notStarted = { isRight: false, passed: false }
const score = computed(() =>
  totalScore(
    lab.steps
      .filter(isScored)
      .map((step) => progressScore(lab, step, labs.progress) ?? stepScore(step, notStarted)),
  ),
)
</script>

<template>
  <PopoverRoot v-if="score.pointsMax > 0 || isPersonalized(lab)">
    <PopoverTrigger class="button quiet small" data-testid="lab-points">{{
      localize(scoreText(score))
    }}</PopoverTrigger>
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
