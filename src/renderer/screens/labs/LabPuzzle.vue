<script setup lang="ts">
import { onBeforeUnmount } from 'vue'
import type { Lab } from '../../../core/lab/lab.ts'
import { progressScore } from '../../../core/lab/progress-score.ts'
import type { PuzzleStep, PuzzleView } from '../../../core/lab/puzzle.ts'
import { pointsOf } from '../../../core/lab/score.ts'
import { apiClient as host } from '../../api/api-client.ts'
import Icon from '../../kit/Icon.vue'
import { currentLanguage, t } from '../../kit/text.ts'
import PuzzleScreen, { type PuzzleSource } from '../../panels/puzzle/PuzzleScreen.vue'
import { useOpenRun } from '../../stores/actions/use-open-run.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import LabSubmitForm from './LabSubmitForm.vue'
import StepMark from './StepMark.vue'
import { stepState } from './step-state.ts'

/** A puzzle step. It needs the whole screen, so the lab's steps shrink to a row. */
const { lab, step } = defineProps<{ lab: Lab; step: PuzzleStep }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()
const navigation = useNavigation()
const notices = useNotices()
const openRun = useOpenRun()

navigation.isRunHidden = true
onBeforeUnmount(() => (navigation.isRunHidden = false))

/** The move is drawn without waiting for the progress. */
function noteProgress(view: PuzzleView): PuzzleView {
  labs.noteWork(lab.id)
  if (view.isWon) labs.load().catch(notices.showError)
  return view
}

const source: PuzzleSource = {
  load: () => host().request('labs.puzzle', lab.id, step.id),
  play: (moves) =>
    host()
      .request('labs.play', lab.id, step.id, [...moves])
      .then(noteProgress),
  predict: (move) => host().request('labs.predict', lab.id, step.id, move).then(noteProgress),
}

async function openAsRun(): Promise<void> {
  const experiment = await host().request('labs.playExperiment', lab.id, step.id)
  await openRun(await host().request('runs.carryOut', experiment, null))
}
</script>

<template>
  <div class="stack">
    <nav class="bar" :aria-label="t('board.steps')">
      <button class="button quiet small" type="button" @click="navigation.go({ view: 'labs' })">
        <Icon name="back" />{{ t('labs.back') }}
      </button>
      <strong class="truncate">{{ lab.title[currentLanguage] }}</strong>
      <span class="kind soft truncate">{{ t('board.title') }}</span>
      <span class="soft small points" data-testid="puzzle-points">
        {{
          t('board.points', {
            points: progressScore(lab, step, labs.progress)?.points ?? '–',
            max: pointsOf(step),
          })
        }}
      </span>
      <button
        v-for="({ id, kind }, i) in lab.steps"
        :key="id"
        class="step"
        type="button"
        :data-step="kind"
        :title="t('board.step', { number: i + 1, kind: t(`step.${kind}`) })"
        :aria-label="t('board.step', { number: i + 1, kind: t(`step.${kind}`) })"
        :aria-current="i === index ? 'step' : undefined"
        @click="index = i"
      >
        <StepMark :number="i + 1" :state="stepState(lab, i, index, labs.progress)" />
      </button>
    </nav>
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
.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  height: 36px;
  padding: 0 16px 0 8px;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
}

.kind {
  flex: 1;
  margin-left: 10px;
}

.points {
  flex: none;
  margin: 0 10px;
}

.step {
  display: flex;
  padding: 1px;
  border: 0;
  background: none;
}
</style>
