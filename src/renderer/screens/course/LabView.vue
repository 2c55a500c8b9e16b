<script setup lang="ts">
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui'
import { computed, onBeforeUnmount, provide, ref, watch, watchEffect } from 'vue'
import { studentSetting } from '../../../contract/api.ts'
import { isPrediction } from '../../../core/lab/grading/answers.ts'
import { isPersonalized } from '../../../core/lab/for-student.ts'
import { lastStepBeforeLock } from '../../../core/lab/display/prediction-lock.ts'
import { illustrationOf } from '../../../core/lab/display/illustration.ts'
import type { ExperimentStep } from '../../../core/lab/lab.ts'
import { currentLabId } from '../../../core/lab/revision.ts'
import { stagingOf } from '../../../core/lab/display/staging.ts'
import { experimentAskedAbout, openingOf } from '../../../core/lab/display/step-display.ts'
import { stepFocus } from '../../../core/lab/display/step-focus.ts'
import { isHandsOn } from '../../../core/lab/advice/student-task.ts'
import { stepView } from '../../../core/report/lab/step-view.ts'
import { apiClient as host } from '../../api/api-client.ts'
import { lazyComponent } from '../../kit/lazy-component.ts'
import { proseImages } from '../../kit/prose/prose-images.ts'
import { stepViewKey } from '../../panels/chart/use-workbench-chart.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { t } from '../../kit/text/text.ts'
import { useRunTitle } from '../../stores/library/use-run-title.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { usePanes } from '../../stores/ui/use-panes.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { noteOpenStep, startingStep } from './stages/open-step.ts'
import { hasStage, subjectOf } from './step-subject.ts'
import { goToStepKey } from './steps/step-state.ts'
import { provideLiveStep } from './steps/use-live-step.ts'
import { provideStepGoals } from './steps/use-step-goals.ts'
import { useRunOpening } from './use-run-opening.ts'
import { useRunSettings } from './use-run-settings.ts'
import { useRunChecks } from './use-run-checks.ts'
import { useLabComparison } from './use-lab-comparison.ts'
import { useLabs } from '../../stores/library/labs.ts'
import ReadFailure from '../../kit/ReadFailure.vue'
import HappenedPanel from './on-call/HappenedPanel.vue'
import HappenedStage from './on-call/HappenedStage.vue'
import { useWhatHappened } from './on-call/use-what-happened.ts'
import LabBench from './stages/LabBench.vue'
import StudentNameForm from './StudentNameForm.vue'
import LabPicture from './stages/LabPicture.vue'
import LabSideBySide from './stages/LabSideBySide.vue'
import LabStepBar from './LabStepBar.vue'
import LabStepBody from './steps/LabStepBody.vue'
import LabLocked from './LabLocked.vue'
import LabPanel from './steps/LabPanel.vue'
import OnCallPanel from './on-call/OnCallPanel.vue'
import OnCallStage from './on-call/OnCallStage.vue'
import LabSection from './steps/LabSection.vue'
import { usePlace } from '../../stores/ui/place.ts'
import { useOnCall } from '../../stores/run/on-call.ts'
import { isIncidentStep } from '../../../core/lab/incident/incident.ts'
import { isTaskCase, problemPage } from '../../../core/lab/problem/problem.ts'
import LabCase from './stages/LabCase.vue'
import LabParts from './steps/LabParts.vue'
import { isBriefCase } from './problem/brief-case.ts'
import { stepNumberAt, stepNumberOf } from '../../../core/lab/problem/step-number.ts'

// The boards and the editor are half of this screen's code, and most steps show neither.
const LabAskedBoard = lazyComponent(() => import('./stages/LabAskedBoard.vue'))
const LabHistoryStage = lazyComponent(() => import('./stages/LabHistoryStage.vue'))
const LabPlay = lazyComponent(() => import('./stages/LabPlay.vue'))
const LabPosition = lazyComponent(() => import('./stages/LabPosition.vue'))
const LabProgramStage = lazyComponent(() => import('./stages/LabProgramStage.vue'))
const LabPuzzle = lazyComponent(() => import('./stages/LabPuzzle.vue'))

/** A lab: the bar of its steps, the stage, and beside it the panel of the open step. */
const { id } = defineProps<{ id: string }>()
const labs = useLabs()
const draft = useDraft()
const editor = useEditor()
const selection = useSelection()
const session = useSession()
const replay = useReplay()
const workbench = useWorkbench()
const notices = useNotices()
const navigation = useNavigation()
const place = usePlace()
const control = useRunControl()
const settings = useSettings()
const onCall = useOnCall()
const titleOf = useRunTitle()
const columns = usePanes('labColumns', [75, 25])

const selected = ref(0)
provide(goToStepKey, (next) => (selected.value = next))
const resetCount = ref(0)
/** Whether the lab is loaded, and `selected` is no longer only its initial value. */
const isOpen = ref(false)
/**
 * The index of the step on the stage. While a locked step is selected, the stage shows the prediction step that locks
 * it.
 */
const index = computed(() => Math.min(selected.value, lastOpen.value))
const lab = computed(() => labs.opened)
const lastOpen = computed(() =>
  Math.min(labs.lastReadable, lab.value === null ? 0 : lastStepBeforeLock(lab.value)),
)
const page = computed(() => problemPage(lab.value?.steps ?? [], index.value))
/** A case that brings no stage of its own, as a task does. */
const typedCase = computed(() =>
  page.value === null || isTaskCase(page.value.case) ? undefined : page.value.case,
)
provide(proseImages, () => lab.value?.images)
const step = computed(() => lab.value?.steps[index.value] ?? null)
const incident = computed(() => (isIncidentStep(step.value) ? step.value : null))
watchEffect(() => (onCall.step = incident.value))
onBeforeUnmount(() => (onCall.step = null))
const panelKey = computed(() => `${resetCount.value} ${step.value?.id}`)
const student = computed(() => settings.getPreference(studentSetting, ''))
const isChangingName = ref(false)
/** The name is asked for at the first step that depends on it, so that anyone can look into a lab. */
const needsStudentName = computed(() => {
  const { kind, id: shown } = page.value?.case ?? {}
  const steps = lab.value?.steps.filter(
    (one, at) => at <= index.value || (kind !== 'experiment' && one.id === shown),
  )
  return isChangingName.value || (student.value === '' && isPersonalized({ steps: steps ?? [] }))
})
/**
 * The experiment on the stage: the step's own experiment or the one that the step asks about. Otherwise it is the lab's
 * next experiment, or its last.
 */
const experiment = computed<ExperimentStep | null>(() => {
  const steps = lab.value?.steps ?? []
  const isExperiment = (candidate: { kind: string }): candidate is ExperimentStep =>
    candidate.kind === 'experiment'
  const asked = subjectOf(steps, index.value)
  if (asked?.kind === 'experiment') return asked
  return steps.slice(index.value).find(isExperiment) ?? steps.findLast(isExperiment) ?? null
})
provideLiveStep(lab, experiment, index)
const position = computed(() => illustrationOf(step.value).position)
const picture = computed(() => (page.value === null ? illustrationOf(step.value).picture : undefined))
const hasTwoRuns = computed(() => illustrationOf(step.value).sideBySide !== undefined)
const comparison = computed(() => illustrationOf(step.value).comparison)
/** Beside the texts of a lab that has only puzzles, the stage offers its experiment for free exploration. */
const staged = computed(() => {
  if (comparison.value !== undefined) return comparison.value.experiment
  return lab.value?.steps.some(hasStage) ? experiment.value?.experiment : lab.value?.yourWay
})
/** A history or a programming step has a stage of its own. */
const subject = computed(() =>
  lab.value === null || comparison.value !== undefined ? undefined : subjectOf(lab.value.steps, index.value),
)
/** The board that a question names. A later one is shown at its start, which may depend on the student's name. */
const askedBoard = computed(() => {
  const asked = subject.value
  if (step.value?.kind === 'explanation' || (asked?.kind !== 'puzzle' && asked?.kind !== 'play'))
    return undefined
  return { step: asked, isReached: lab.value!.steps.indexOf(asked) < index.value }
})
/** Nothing stands beside the text, which then gets the width. */
const isTextOnly = computed(() => {
  if (typedCase.value && isBriefCase(typedCase.value)) return true
  if (typedCase.value ?? position.value ?? picture.value ?? pastIncident.value ?? hasTwoRuns.value)
    return false
  if (askedBoard.value !== undefined) return needsStudentName.value
  return staged.value === undefined && (subject.value === undefined || !hasStage(subject.value))
})
const focus = computed(() => experiment.value && stepFocus(lab.value!.steps, experiment.value))
/** The step that the open one is, or asks about. The figures of a step that is only previewed could reveal a prediction. */
const askedAbout = computed(() => experimentAskedAbout(lab.value?.steps ?? [], index.value))
const stepGoals = provideStepGoals(
  () => lab.value?.id ?? id,
  () => (askedAbout.value?.incident === undefined ? askedAbout.value : undefined),
)
const view = computed(() => {
  // A comparison and a test of code put other runs on the stage.
  if (experiment.value === null || subject.value?.kind !== 'experiment') return null
  const whole = stepView(experiment.value, focus.value!, stepGoals.evidence.value)
  return askedAbout.value === undefined ? { ...whole, limits: [] } : whole
})
provide(stepViewKey, () => view.value)
const figures = computed(() =>
  view.value === null || askedAbout.value === undefined || focus.value!.figures.length === 0
    ? null
    : { lab: lab.value!.id, step: askedAbout.value, focus: focus.value! },
)
watchEffect(() => {
  const steps = lab.value?.steps ?? []
  // A text previews the next experiment, whose run would not count either.
  labs.needsName =
    needsStudentName.value ||
    (student.value === '' && isPersonalized({ steps: steps.filter((other) => other === subject.value) }))
  labs.isStageLocked = steps.findIndex((candidate) => candidate === subject.value) > labs.lastReadable
})
watchEffect(() => {
  labs.stageShowsRun = subject.value?.kind === 'experiment' || comparison.value !== undefined
})
watchEffect((onCleanup) => {
  const isOrdinary = view.value !== null && experiment.value!.incident === undefined
  labs.task = isOrdinary ? experiment.value : null
  labs.staging = view.value && stagingOf(experiment.value!)
  onCleanup(() => (labs.task = labs.staging = null))
})
/** The step whose code is on the board, which takes the place of the text. */
const boardStep = useStoredForm(`board of ${id}`, { id: '' })
const hasBoard = computed({
  get: () =>
    subject.value?.kind === 'programming' &&
    position.value === undefined &&
    !labs.isStageLocked &&
    boardStep.value.id === lab.value?.steps[selected.value]?.id,
  set: (isShown) => (boardStep.value = { id: (isShown && lab.value?.steps[selected.value]?.id) || '' }),
})
/** A puzzle and a play bring their own side panel. */
const boardOnly = computed(() => {
  if (selected.value !== index.value || isChangingName.value) return null
  const shown = step.value
  return shown?.kind === 'play' || (shown?.kind === 'puzzle' && !needsStudentName.value) ? shown : null
})
const happened = useWhatHappened(() => step.value)
const pastIncident = happened.incident
const showsAccount = computed(() => pastIncident.value !== undefined && happened.openRunId.value === null)
const hidesRun = computed(
  () =>
    showsAccount.value ||
    boardOnly.value !== null ||
    hasBoard.value ||
    askedBoard.value !== undefined ||
    position.value !== undefined ||
    picture.value !== undefined ||
    typedCase.value !== undefined ||
    hasTwoRuns.value ||
    (incident.value !== null && !onCall.isOnStage),
)
/** The name of the run on the workbench, if it does not belong to this step. */
const unrelatedRunName = computed(() => {
  const name = session.state?.experiment.name
  if (name === undefined || workbench.runId !== session.state?.runId || lab.value === null) return null
  return name === staged.value?.name || onCall.isOnStage ? null : name
})

// The instructions refer to the nodes, whichever view the previous lab left open.
selection.closeDrawers()
place.adjust({ tab: 'cluster' })
watch(
  lab,
  (found) => {
    if (found === null || isOpen.value) return
    selected.value = startingStep(found, labs.progress)
    isOpen.value = true
  },
  { immediate: true, flush: 'sync' },
)
watchEffect(() => {
  const shown = lab.value?.steps[selected.value]
  if (isOpen.value && shown !== undefined) noteOpenStep(currentLabId(id), shown.id)
})
onBeforeUnmount(() => noteOpenStep(currentLabId(id), null))

useLabComparison(() => step.value)
useRunChecks(
  () => (isOpen.value ? lab.value : null),
  () => index.value,
)

watchEffect(() => (navigation.isRunHidden = hidesRun.value))
onBeforeUnmount(() => (navigation.isRunHidden = false))

/** Where the open step declares that its run opens. Null in a lab of an earlier format, and beside anything but a run. */
const opening = computed(() =>
  lab.value === null || view.value === null || hidesRun.value
    ? null
    : openingOf(lab.value.steps, index.value),
)
useRunOpening(
  () => step.value?.id,
  () => opening.value,
  stepGoals,
)
// A drawer that the student has opened on one step would cover the subject of the next. So would a node's details after its fault.
watch([() => step.value?.id, () => session.state?.activeFaults.length], selection.closeDrawers)
watch(
  () => step.value?.id,
  () => {
    const isUnrun = opening.value === null || step.value?.kind === 'experiment'
    if (isUnrun && view.value?.isDeclared) place.adjust({ tab: 'cluster' })
  },
)

/** The step that a question names, or else the passed step whose fault a written question asks about, if the student injected it. */
const writtenAbout = computed(() => {
  const earlier = askedAbout.value
  const isPlainQuestion = step.value?.kind === 'free-text' && comparison.value === undefined
  if (earlier === undefined) return null
  if (step.value?.kind !== 'explanation' && 'about' in step.value!) return earlier.id
  if (!isPlainQuestion) return null
  return isHandsOn(earlier) && labs.progress.passed.includes(earlier.id) ? earlier.id : null
})

/** The checked run that the open step asks about, if the step declares where it opens. */
const declaredRun = computed(() =>
  opening.value === null || step.value?.kind === 'experiment'
    ? undefined
    : labs.progress.runs[askedAbout.value!.id],
)

const runSettings = useRunSettings(
  () => lab.value,
  () => (step.value?.kind === 'experiment' ? step.value : null),
  stepGoals,
)
// While a board hides the run, the draft is the user's own, so this waits until the step is on the screen.
watch(
  [
    () => step.value?.id,
    () => navigation.isRunHidden,
    () => step.value !== null && 'about' in step.value && labs.progress.runs[step.value.about],
    () => declaredRun.value,
    writtenAbout,
  ],
  async () => {
    if (step.value === null || navigation.isRunHidden || pastIncident.value !== undefined) return
    if (declaredRun.value !== undefined) await showDeclaredRun(declaredRun.value)
    else if (step.value?.kind === 'explanation') await showRunOf(step.value.about, step.value.atMs)
    // The figures are those of the checked run, which need not be the last one on the stage.
    else if (step.value?.kind === 'observation') await showRunOf(step.value.about)
    else if (writtenAbout.value !== null) await showRunOf(writtenAbout.value)
    else prepareStage()
  },
  // The lab may have arrived before the code of this screen.
  { flush: 'post', immediate: true },
)

watch(
  () => step.value?.id,
  (stepId) => {
    if (lab.value?.steps.slice(0, index.value).some(isPrediction))
      host().request('labs.openStep', lab.value.id, stepId!).then(readLocks).catch(notices.showError)
  },
  { immediate: true },
)
watch(() => session.state?.runId, readLocks)

/** A run or a board may have locked a prediction. */
async function readLocks(): Promise<void> {
  if (labs.isHomework) await labs.refresh()
}

/** Opens the step at `next`, which locks the predictions before it. */
function lockPredictions(next: number): void {
  const { id: labId, steps } = lab.value!
  selected.value = Math.max(selected.value, next)
  host().request('labs.openStep', labId, steps[next]!.id).then(readLocks).catch(notices.showError)
}

async function showDeclaredRun(run: string): Promise<void> {
  prepareStage()
  if (replay.id !== run) await replay.open(run)
}

/** Opens the run that a later step refers to, at the time that follows from its checks. */
async function showRunOf(experimentId: string, atMs?: number): Promise<void> {
  const run = labs.progress.runs[experimentId]
  prepareStage()
  if (
    run === undefined ||
    !(await replay.open(run, (opened) => (atMs === undefined ? opened.summary.durationUs : atMs * 1000)))
  )
    return
  if (atMs !== undefined) return
  const explained = step.value?.id
  await notices.attempt(async () => {
    const atUs = await keyTimeOf(experimentId, run)
    if (atUs !== null && replay.id === run && step.value?.id === explained) replay.seek(atUs)
  })
}

/**
 * The read or transaction that the step's checks accepted. Otherwise it is the try that they accepted, which need not be
 * the student's first, or else the first fault.
 */
async function keyTimeOf(stepId: string, run: string): Promise<number | null> {
  const { id: labId, steps } = lab.value!
  const explained = steps.find((other) => other.id === stepId) ?? null
  if (explained?.kind === 'experiment' && explained.incident === undefined) {
    const { subject: shown } = (await host().request('labs.goals', labId, stepId, run)).evidence
    if (shown?.kind === 'read' || shown?.kind === 'transaction') return shown.atUs
  }
  if (isHandsOn(explained)) {
    const { crashes, accepted, faultUs } = await host().request('labs.liveStep', labId, stepId, run)
    if (accepted !== null) return crashes[accepted]!.atUs
    if (faultUs !== undefined) return faultUs
  }
  return firstFaultUs(replay.faultEvents)
}

function prepareStage(): void {
  // The step's own run stays, with the playhead and the zoom at which the student examined it.
  // A programming step has none, and an earlier step's run would cover its editor.
  const isOwnRun =
    onCall.isOnStage ||
    (subject.value?.kind !== 'programming' && workbench.experiment.name === staged.value?.name)
  const isLoadingOther = place.source.kind === 'recorded' && !replay.isOpen
  if (replay.isPreview || isLoadingOther || (replay.isOpen && !isOwnRun)) replay.close()
  // A comparison loads its own draft, which also has the compared values.
  if (staged.value !== undefined && comparison.value === undefined)
    draft.load({ ...staged.value, ...runSettings.entered() })
}

// Closes an unrelated finished run, which could be mistaken for this step's cluster.
watch(
  [unrelatedRunName, () => session.isActive],
  ([name, isActive]) => {
    if (name !== null && !isActive) session.dismiss()
  },
  { immediate: true },
)

/** The form stays until the host has the name, because the lab's seeds come from there. */
async function onNameEntered(name: string): Promise<void> {
  isChangingName.value = true
  await notices.attempt(async () => {
    await settings.setPreference(studentSetting, name)
    await labs.reopen()
  })
  isChangingName.value = false
}

/** The finished run and its result go too, or a live step would show its tasks as done. */
async function reset(): Promise<void> {
  editor.closeRun()
  await notices.attempt(async () => {
    await labs.reset(lab.value?.id ?? id)
    resetCount.value++
    runSettings.forget()
    prepareStage()
  })
  selected.value = 0
}

/** Returns the time of the first fault injected after the start of the run, in microseconds; null if there is none. */
function firstFaultUs(faults: readonly TraceEvent[]): number | null {
  return faults.find(({ kind, timeUs }) => kind === 'injected' && timeUs > 0)?.timeUs ?? null
}
</script>

<template>
  <div v-if="lab && step" class="stack">
    <LabStepBar v-model="selected" :lab="lab" @reset="reset">
      <p v-if="isPersonalized(lab) && !needsStudentName && student !== ''" class="student">
        {{ t('labs.seededFor', { student }) }}
        <button class="button small" type="button" @click="isChangingName = true">
          {{ t('labs.changeName') }}
        </button>
      </p>
    </LabStepBar>
    <LabPuzzle
      v-if="boardOnly?.kind === 'puzzle'"
      :key="panelKey"
      v-model="selected"
      class="fill"
      :lab="lab"
      :step="boardOnly"
    />
    <LabPlay
      v-else-if="boardOnly"
      :key="boardOnly.id"
      v-model="selected"
      class="fill"
      :lab="lab"
      :step="boardOnly"
    />
    <SplitterGroup
      v-else
      class="lab fill"
      :class="{ 'text-only': isTextOnly, 'has-parts': page }"
      direction="horizontal"
      @layout="columns.onLayout"
    >
      <SplitterPanel class="shown" :default-size="columns.size(0)" :min-size="40">
        <LabCase
          v-if="typedCase && !isTextOnly"
          :key="`case ${typedCase.id}`"
          :lab="lab.id"
          :step="typedCase"
        />
        <LabPosition v-else-if="position" :key="step.id" :lab="lab.id" :step="step" :position="position" />
        <LabPicture v-else-if="picture" :picture="picture" />
        <LabSideBySide v-else-if="hasTwoRuns" :lab="lab.id" :step="step.id" />
        <HappenedStage v-else-if="pastIncident" :happened="happened" />
        <div v-else-if="isTextOnly" />
        <LabAskedBoard
          v-else-if="askedBoard"
          :key="askedBoard.step.id"
          :lab="lab.id"
          :step="askedBoard.step"
          :is-at-start="!askedBoard.isReached"
        />
        <LabHistoryStage
          v-else-if="subject?.kind === 'history'"
          :key="`${lab.hash} ${subject.id}`"
          :lab="lab.id"
          :step="subject"
          :is-current="subject.id === step.id && !needsStudentName"
        />
        <p v-else-if="subject?.kind === 'programming' && labs.isStageLocked" class="taken soft">
          {{ t('labs.editorLocked', { number: stepNumberAt(lab.steps, labs.lastReadable) }) }}
        </p>
        <LabProgramStage
          v-else-if="subject?.kind === 'programming'"
          :key="`${lab.hash} ${subject.skeleton.file}`"
          v-model:has-board="hasBoard"
          class="fill"
          :lab="lab.id"
          :step="subject"
          :number="stepNumberOf(lab.steps, subject.id)"
        />
        <OnCallStage v-else-if="incident" :step="incident" :needs-name="needsStudentName" />
        <LabBench
          v-else-if="unrelatedRunName === null"
          :figures="figures"
          :needs-events="step.kind === 'observation'"
        />
        <div v-else class="taken">
          <strong>{{ t('labs.benchTaken', { name: titleOf(unrelatedRunName) }) }}</strong>
          <p class="soft">{{ t('labs.benchTakenAbout') }}</p>
          <p class="choices">
            <button
              v-if="experiment && !labs.isStageLocked && !labs.needsName"
              class="button primary"
              type="button"
              @click="control.run(experiment.experiment)"
            >
              {{ t('labs.takeBench') }}
            </button>
            <button class="button" type="button" @click="navigation.go({ view: 'workbench' })">
              {{ t('labs.seeOther') }}
            </button>
          </p>
        </div>
      </SplitterPanel>
      <SplitterResizeHandle v-show="!hasBoard" class="handle" :aria-label="t('bench.resize')" />
      <SplitterPanel v-show="!hasBoard" class="text" :default-size="columns.size(1)" :min-size="20">
        <LabPanel v-if="needsStudentName" :title="t(`step.${step.kind}`)"
          ><StudentNameForm @submitted="onNameEntered" @cancel="isChangingName = false"
        /></LabPanel>
        <LabParts
          v-else-if="page && selected <= page.last"
          :key="`${resetCount} parts ${lab.steps[page.first]!.id}`"
          v-model="selected"
          :lab="lab"
          :page="page"
          :last-open="lastOpen"
          @lock="lockPredictions"
        >
          <LabSection v-if="lab.earlier" class="soft small">{{ t('labs.earlierRevision') }}</LabSection>
        </LabParts>
        <LabPanel
          v-else-if="selected !== index"
          :key="selected"
          :title="t(`step.${(lab.steps[selected] ?? step).kind}`)"
        >
          <LabLocked
            :number="stepNumberAt(lab.steps, index)"
            :is-answered="index < labs.lastReadable"
            @go="selected = index"
            @lock="lockPredictions(index + 1)"
          />
        </LabPanel>
        <OnCallPanel
          v-else-if="incident"
          :key="`on call ${panelKey}`"
          v-model="selected"
          :lab="lab"
          :step="incident"
        />
        <HappenedPanel
          v-else-if="pastIncident"
          :key="`after ${panelKey}`"
          v-model="selected"
          :lab="lab"
          :step="step"
          :incident="pastIncident"
          :happened="happened"
        />
        <LabStepBody v-else :key="panelKey" v-model="selected" :lab="lab" :step="step">
          <LabSection v-if="lab.earlier" class="soft small">{{ t('labs.earlierRevision') }}</LabSection>
        </LabStepBody>
      </SplitterPanel>
    </SplitterGroup>
  </div>
  <ReadFailure v-else :error="labs.error" />
</template>

<style scoped>
.text {
  min-width: 270px;
}

.has-parts > .text {
  min-width: min(40%, 620px);
}

.text-only > :is(.shown, .handle) {
  display: none;
}

.text-only > .text {
  max-width: 80ch;
  margin-inline: auto;
}

.student {
  margin-top: 8px;
  overflow-wrap: anywhere;
}

.taken {
  max-width: 60ch;
  margin: 0 auto;
  padding: 48px 24px;
}

.choices {
  display: flex;
  gap: 8px;
  margin-top: 16px;
}

/* With a large font or a very small window the cluster goes below the text. The splitter sets inline styles. */
@media (width < 860px) {
  .lab {
    flex-direction: column !important;
    overflow: auto !important;
  }

  .lab > .text,
  .lab > .shown {
    flex: none !important;
    overflow: visible !important;
  }

  .lab > .shown {
    order: 1;
    height: 760px;
  }

  .lab > .handle {
    display: none;
  }
}
</style>
