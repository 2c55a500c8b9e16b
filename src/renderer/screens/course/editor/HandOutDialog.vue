<script setup lang="ts">
/** Saves the file for students, or the teacher's copy, and applies later edits to the grades. */
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
  DialogTrigger,
} from 'reka-ui'
import { computed, ref, shallowRef, watch } from 'vue'
import type { EditedLabProblem } from '../../../../contract/lab-editor.ts'
import { handoutKinds, type HandoutKind, type HandoutResult } from '../../../../contract/lab-package.ts'
import { isTask, type EditedLab } from '../../../../core/lab/editing/edited-lab.ts'
import { gapsOf } from '../../../../core/lab/editing/gaps.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { apiClient } from '../../../api/api-client.ts'
import Icon from '../../../kit/Icon.vue'
import ReadFailure from '../../../kit/ReadFailure.vue'
import '../../../kit/text/handout-words.ts'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useQuery } from '../../../stores/host/use-query.ts'
import { useNotices } from '../../../stores/ui/notices.ts'
import { useSaveFile } from '../../../stores/ui/use-save-file.ts'
import ApplyDialog from './ApplyDialog.vue'
import type { LabEdits } from './editing/lab-edits.ts'
import FindableKeys from './FindableKeys.vue'
import MissingGuards from './tasks/MissingGuards.vue'
import RevealingGoals from './tasks/RevealingGoals.vue'
import { shortcutWarning } from './tasks/trial-text.ts'
import type { Trials } from './tasks/use-trials.ts'
import { stepNumberAt, stepNumberOf } from '../../../../core/lab/problem/step-number.ts'

const { lab, edits, trialOf } = defineProps<{ lab: EditedLab; edits: LabEdits; trialOf: Trials['of'] }>()
const [notices, saveFile] = [useNotices(), useSaveFile()]

const isOpen = ref(false)
const kind = ref<HandoutKind>('homework')
const isBusy = ref(false)
/** Set while the teacher is asked what her edits mean. Its `kind` is null if she only applies them. */
const asked = shallowRef<{ readonly kind: HandoutKind | null } | null>(null)
const problems = shallowRef<readonly Omit<EditedLabProblem, 'path'>[]>([])
const state = useQuery('handouts.state', () => (isOpen.value && edits.isStored ? [lab.id] : null))
const history = computed(() => {
  const handedOut = state.data.value?.handedOut ?? []
  const last = handedOut.at(-1)
  if (last === undefined) return null
  const date = new Date(last.madeAt).toLocaleDateString(currentLanguage.value, { dateStyle: 'long' })
  return t('handout.history', { count: handedOut.length, date })
})
const hasEdits = computed(() => state.data.value?.hasUnappliedEdits || state.data.value?.hasFormerEdits)
const warnings = computed(() =>
  lab.steps.flatMap((step, index) => {
    const problem = isTask(step) ? shortcutWarning(trialOf(step)) : null
    return problem === null ? [] : t('handout.inStep', { number: stepNumberAt(lab.steps, index), problem })
  }),
)
/** A warning may still come. */
const isTrying = computed(() =>
  lab.steps.some((step) => isTask(step) && trialOf(step)?.isDone !== true && trialOf(step)?.works !== false),
)
watch(isOpen, () => {
  problems.value = []
  void edits.store()
})

/** The host reads the stored lab, so nothing is made of one that could not be saved. */
async function whenStored(work: () => Promise<unknown>): Promise<void> {
  if (isBusy.value) return
  isBusy.value = true
  await notices.attempt(async () => {
    await edits.store()
    if (edits.isStored) await work()
    else notices.showError(t('labEditor.notSaved', { problem: edits.state.problem ?? '' }))
  })
  isBusy.value = false
}

/** Null only applies the edits. */
function make(wanted: HandoutKind | null): Promise<void> {
  return whenStored(async () => {
    problems.value = lab.steps.flatMap((step) =>
      gapsOf(step).map((gap) => ({ step: step.id, problem: textFor(`labEditor.gap.${gap}`) })),
    )
    if (problems.value.length > 0) return
    if (wanted === null || (await concernsEarlierWork())) asked.value = { kind: wanted }
    else await finish(await apiClient().request('handouts.make', lab.id, wanted))
  })
}

/** A colleague's copy that was never handed out here has earlier work only if her submissions were added. */
async function concernsEarlierWork(): Promise<boolean> {
  const { hasUnappliedEdits, handedOut } = await apiClient().request('handouts.state', lab.id)
  if (!hasUnappliedEdits) return false
  return handedOut.length > 0 || (await apiClient().request('handouts.preview', lab.id)).submissionCount > 0
}

async function finish(made: HandoutResult): Promise<void> {
  asked.value = null
  problems.value = made.problems
  // The dialog stays, because the teacher's copy is saved after the handout.
  if (made.file !== null && !(await saveFile(made.file)) && made.madeAt !== undefined) {
    await apiClient().request('handouts.withdraw', lab.id, made.madeAt)
    notices.notify(t('handout.withdrawn'))
  }
  await state.retry()
  if (made.problems.length > 0 || made.file !== null) return
  notices.notify(t('handout.applied'))
  isOpen.value = false
}

/** It has the lab as it is on the screen, so that a full disk does not keep the edits from being saved elsewhere. */
async function saveCopy(): Promise<void> {
  await notices.attempt(async () => {
    await edits.store()
    const file = await (edits.isStored
      ? apiClient().request('handouts.teacherCopy', lab.id)
      : apiClient().request('handouts.teacherCopy', lab.id, lab))
    if (await saveFile(file)) isOpen.value = false
  })
}

function textOf({ step, problem }: Omit<EditedLabProblem, 'path'>): string {
  const number = stepNumberOf(lab.steps, step)
  return number === 0 ? localize(problem) : t('handout.inStep', { number, problem: localize(problem) })
}
</script>

<template>
  <DialogRoot v-model:open="isOpen">
    <DialogTrigger class="button primary" :disabled="lab.steps.length === 0">{{
      t('handout.button')
    }}</DialogTrigger>
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent class="dialog body flex-column" data-testid="hand-out">
        <DialogTitle class="title">{{ t('handout.title') }}</DialogTitle>
        <DialogDescription class="soft">{{ t('handout.about') }}</DialogDescription>
        <div class="kinds flex-column" role="radiogroup" :aria-label="t('handout.kindLabel')">
          <label v-for="one in handoutKinds" :key="one" class="kind">
            <input v-model="kind" type="radio" name="handout-kind" :value="one" />
            <strong>{{ t(`handout.kind.${one}`) }}</strong>
            <span class="soft">{{ t(`handout.about.${one}`) }}</span>
          </label>
        </div>
        <div class="notes flex-column" tabindex="0" role="group" :aria-label="t('handout.notes')">
          <div v-if="problems.length > 0" class="problems" role="alert">
            <strong>{{ t('handout.refused') }}</strong>
            <ul>
              <li v-for="(problem, index) in problems" :key="index">{{ textOf(problem) }}</li>
            </ul>
          </div>
          <div v-if="warnings.length > 0" class="warnings" role="status" data-testid="shortcuts">
            <strong>{{ t('handout.shortcuts') }}</strong>
            <ul>
              <li v-for="warning in warnings" :key="warning">{{ warning }}</li>
            </ul>
          </div>
          <FindableKeys v-if="kind === 'homework'" :lab="lab" />
          <RevealingGoals v-if="kind === 'homework'" />
          <MissingGuards />
          <p class="readable">{{ t(`handout.readable.${kind}`) }}</p>
        </div>
        <p class="button-row">
          <button class="button primary" type="button" :aria-disabled="isBusy" @click="make(kind)">
            <Icon name="save" />{{ t('handout.save') }}
          </button>
          <DialogClose class="button">{{ t('handout.close') }}</DialogClose>
          <span class="soft" role="status">{{ isBusy || isTrying ? t('handout.trying') : '' }}</span>
        </p>
        <section class="copy flex-column">
          <h3>{{ t('handout.copy') }}</h3>
          <p class="soft">{{ t('handout.copyAbout') }}</p>
          <p v-if="history">
            {{ history }}
            <template v-if="state.data.value?.hasUnappliedEdits">{{ t('handout.unapplied') }}</template>
          </p>
          <p v-if="state.data.value?.versionProblem" class="wrong">
            {{ t('myLabs.damagedVersion', { problem: localize(state.data.value.versionProblem) }) }}
          </p>
          <ReadFailure :error="state.error.value" />
          <p class="button-row">
            <button class="button" type="button" :aria-disabled="isBusy" @click="saveCopy">
              {{ t('handout.saveCopy') }}
            </button>
            <button v-if="hasEdits" class="button" type="button" :aria-disabled="isBusy" @click="make(null)">
              {{ t('handout.apply') }}
            </button>
          </p>
        </section>
        <ApplyDialog
          v-if="asked"
          :lab-id="lab.id"
          :kind="asked.kind"
          @made="(made) => notices.attempt(() => finish(made))"
          @close="asked = null"
        />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.body {
  top: 4vh;
  width: min(640px, calc(100vw - 32px));
  max-height: 92vh;
  gap: 10px;
  padding: 16px 20px;
}

.title {
  color: var(--text);
  font-size: 16px;
}

/* Many warnings scroll, so that the buttons stay in sight. */
.notes {
  min-height: 60px;
  gap: 10px;
  overflow: auto;
}

.kinds,
.copy {
  gap: 6px;
}

.kind {
  display: grid;
  grid-template-columns: auto 1fr;
  align-items: center;
  gap: 0 8px;
}

.kind > span {
  grid-column: 2;
}

.readable,
.warnings,
.problems {
  padding: 8px 12px;
  border: 1px solid var(--line);
  border-radius: 4px;
  overflow-wrap: anywhere;
}

.warnings strong {
  color: var(--unknown);
}

.problems strong {
  color: var(--violation);
}

.copy {
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
</style>
