<script setup lang="ts">
import { computed } from 'vue'
import { versionOf } from '../../../../contract/merged-texts.ts'
import type { Lab } from '../../../../core/lab/lab.ts'
import type { PuzzleStep, PuzzleView } from '../../../../core/lab/board/puzzle.ts'
import { apiClient as host } from '../../../api/api-client.ts'
import PopoverButton from '../../../kit/PopoverButton.vue'
import { t } from '../../../kit/text/text.ts'
import PuzzleScreen, { type PuzzleSource } from '../../../panels/puzzle/PuzzleScreen.vue'
import { useOpenRun } from '../../../stores/actions/use-open-run.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useNotices } from '../../../stores/ui/notices.ts'
import LabSubmitForm from '../steps/LabSubmitForm.vue'

/** A puzzle step. */
const { lab, step } = defineProps<{ lab: Lab; step: PuzzleStep }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()
const notices = useNotices()
const openRun = useOpenRun()
const isLast = computed(() => index.value === lab.steps.length - 1)

/** The move is drawn without waiting for the progress. */
function noteProgress(view: PuzzleView): PuzzleView {
  labs.noteWork(lab.id)
  if (view.isWon) labs.load().catch(notices.showError)
  return view
}

const source: PuzzleSource = {
  lab: lab.id,
  load: () => host().request('labs.puzzle', lab.id, step.id),
  play: (moves, shown) =>
    host()
      .request('labs.play', lab.id, step.id, [...moves], [versionOf(shown)])
      .then(noteProgress),
  predict: (move) => host().request('labs.predict', lab.id, step.id, move).then(noteProgress),
}

async function openAsRun(): Promise<void> {
  await openRun(async () => {
    const experiment = await host().request('labs.playExperiment', lab.id, step.id)
    return host().request('runs.simulate', experiment, null)
  })
}
</script>

<template>
  <div class="stack">
    <PuzzleScreen class="fill" :source="source" is-graded>
      <template #default="{ isWon }">
        <button v-if="!isLast" class="button primary" type="button" @click="index++">
          {{ t('labs.next') }}
        </button>
        <button v-if="isWon" class="button" type="button" @click="notices.attempt(openAsRun)">
          {{ t('board.openRun') }}
        </button>
        <LabSubmitForm v-if="isLast" :lab="lab" />
      </template>
      <template v-if="isLast" #unfinished>
        <PopoverButton :text="t('labs.forTeacher')" :width="414">
          <LabSubmitForm :lab="lab" />
        </PopoverButton>
      </template>
    </PuzzleScreen>
  </div>
</template>
