<script setup lang="ts">
import type { Lab } from '../../../core/lab/lab.ts'
import { progressScore } from '../../../core/lab/progress-score.ts'
import type { PuzzleStep, PuzzleView } from '../../../core/lab/puzzle.ts'
import { pointsOf } from '../../../core/lab/score.ts'
import { apiClient as host } from '../../api/api-client.ts'
import { t } from '../../kit/text.ts'
import PuzzleScreen, { type PuzzleSource } from '../../panels/puzzle/PuzzleScreen.vue'
import { useOpenRun } from '../../stores/actions/use-open-run.ts'
import { labReference, useLabs } from '../../stores/library/labs.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import LabStepBar from './LabStepBar.vue'
import LabSubmitForm from './LabSubmitForm.vue'

/** A puzzle step. */
const { lab, step } = defineProps<{ lab: Lab; step: PuzzleStep }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()
const notices = useNotices()
const openRun = useOpenRun()

/** The move is drawn without waiting for the progress. */
function noteProgress(view: PuzzleView): PuzzleView {
  labs.noteWork(lab.id)
  if (view.isWon) labs.load().catch(notices.showError)
  return view
}

const source: PuzzleSource = {
  load: () => host().request('labs.puzzle', labReference(lab.id), step.id),
  play: (moves) =>
    host()
      .request('labs.play', labReference(lab.id), step.id, [...moves])
      .then(noteProgress),
  predict: (move) => host().request('labs.predict', labReference(lab.id), step.id, move).then(noteProgress),
}

async function openAsRun(): Promise<void> {
  await openRun(async () => {
    const experiment = await host().request('labs.playExperiment', labReference(lab.id), step.id)
    return host().request('runs.carryOut', experiment, null)
  })
}
</script>

<template>
  <div class="stack">
    <LabStepBar v-model="index" :lab="lab" :caption="t('board.title')">
      <span class="soft small points" data-testid="puzzle-points">
        {{
          t('board.points', {
            points: progressScore(lab, step, labs.progress)?.points ?? '–',
            max: pointsOf(step),
          })
        }}
      </span>
    </LabStepBar>
    <PuzzleScreen :key="step.id" v-slot="{ isWon }" class="fill" :source="source" is-graded>
      <button v-if="index < lab.steps.length - 1" class="button primary" type="button" @click="index++">
        {{ t('labs.next') }}
      </button>
      <button v-if="isWon" class="button" type="button" @click="notices.attempt(openAsRun)">
        {{ t('board.openRun') }}
      </button>
      <LabSubmitForm v-if="index === lab.steps.length - 1" :lab="lab" />
    </PuzzleScreen>
  </div>
</template>

<style scoped>
.points {
  flex: none;
  margin: 0 10px;
}
</style>
