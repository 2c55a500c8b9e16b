<script setup lang="ts">
/** The result of a run: three answers, one chart, its periods, at most three pictures, Details, and the steps to a violation. */
import { missedLabels } from '../../../core/comparison/missed-moves.ts'
import { readerSentence } from '../../../core/narrative/own-client-name.ts'
import { eventfulSpan } from '../../../core/report/result/eventful-span.ts'
import { computed, ref, useTemplateRef, watch } from 'vue'
import { liveLine } from '../../../core/report/live-line.ts'
import { testedCounts, testedText } from '../../../core/narrative/tested-text.ts'
import { answersMarkup, answerViews } from '../../../core/report/result/answers.ts'
import { curveRows, type ChartRowId } from '../../../core/report/result/chart-rows.ts'
import { resultPage, showsSequence } from '../../../core/report/result/result-page.ts'
import { numberedPeriods } from '../../../core/report/result/period-row.ts'
import { useElementSize } from '../../kit/element-size.ts'
import { MarkupView } from '../../kit/drawing/markup-view.ts'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'
import { useContinueDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { useDemonstration } from '../../stores/run/cluster/demonstration.ts'
import DemonstrationHeading from '../demonstration/DemonstrationHeading.vue'
import UntestedRule from '../demonstration/UntestedRule.vue'
import { useRunLabels } from '../../stores/library/use-run-labels.ts'
import { useRunSummary } from '../../stores/run/result/run-summary.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useClusterEvents } from '../../stores/run/use-cluster-events.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import ResultChart from '../result/ResultChart.vue'
import ResultPicture from '../result/ResultPicture.vue'
import ResultRemedies from '../result/ResultRemedies.vue'
import CompareButton from './CompareButton.vue'
import { useStepView } from '../chart/use-workbench-chart.ts'
import SequenceDiagram from './SequenceDiagram.vue'
import PeriodTable from './PeriodTable.vue'
import SummaryDetails from './SummaryDetails.vue'
import { useSelection } from '../../stores/run/selection.ts'
import { useDeadlines } from '../../stores/library/deadlines.ts'
import { verdictState } from '../../kit/verdict-state.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { apiClient } from '../../api/api-client.ts'
import ReadFailure from '../../kit/ReadFailure.vue'
import { wasSandbox } from '../../../core/workload/workload.ts'
import { ownRequestsIn } from '../../../core/model/intervention.ts'

const demonstration = useDemonstration()
const workbench = useWorkbench()
const summaryStore = useRunSummary()
const stage = useStageView()
const seek = usePlayhead()
const selection = useSelection()
const deadlines = useDeadlines()
const settings = useSettings()
const isDone = computed(() => workbench.phase === 'done')
const savedId = computed(() => (isDone.value ? workbench.runId : null))
/** The violation of the selected check, or else of the one that decides the run. */
const violation = computed(() => {
  const shown = selection.check ?? verdictState(workbench.verdicts, workbench.phase).check
  return workbench.verdicts?.find(({ answer, check }) => answer === 'illegal' && check === shown)
})
const sequence = useQuery('runs.sequence', () =>
  savedId.value === null || violation.value === undefined ? null : [savedId.value, violation.value.check],
)
const savedEvents = useClusterEvents(() => savedId.value)
const { width } = useElementSize(useTemplateRef<HTMLElement>('content'))
const { height: pageHeight } = useElementSize(useTemplateRef<HTMLElement>('root'), { width: 0, height: 660 })

const isRunning = computed(() => workbench.phase === 'running' || workbench.phase === 'paused')
const answers = computed(() => {
  const result = summaryStore.summary?.result
  return (
    result &&
    answerViews(result, currentLanguage.value, { isRunning: isRunning.value }).filter(
      ({ question }) => narrowed.value?.questions.includes(question) ?? true,
    )
  )
})
const continueReason = useContinueDisabledReason()
const { data: refusal } = useQuery('runs.refusal', () => {
  const isUnread = workbench.isInterrupted && summaryStore.summary?.result.data.state === 'unknown'
  return isUnread && savedId.value !== null && continueReason.value === null ? [savedId.value, null] : null
})
const labelsOf = useRunLabels()
const untested = computed(() => {
  const { experiment, measures } = workbench
  const kinds = measures?.faults.flatMap(({ kind, inert }) => (inert ? [] : kind)) ?? []
  return labelsOf(experiment, kinds, measures).find(({ kind }) => kind === 'untested')
})
const tested = computed(() => {
  const { experiment, measures } = workbench
  return measures?.episodes && localize(testedText(testedCounts([{ experiment, measures }])))
})
const live = computed(() => workbench.measures && liveLine(workbench.experiment, workbench.measures))
const wholePage = computed(() => {
  const { experiment, measures, verdicts } = workbench
  if (measures === null || summaryStore.summary === null) return null
  const durationUs = isRunning.value ? workbench.endUs : workbench.elapsedUs
  const run = {
    experiment,
    measures,
    verdicts,
    durationUs,
    events: savedEvents.data.value ?? summaryStore.events,
  }
  return resultPage(run, summaryStore.summary, currentLanguage.value)
})
const stepView = useStepView()
/** A lab shows only what its step is about. */
const narrowed = computed(
  () => wholePage.value && stepView()?.narrowed(wholePage.value, currentLanguage.value),
)
const page = computed(() => narrowed.value?.page ?? wholePage.value)
const wantsSequence = computed(() => stage.showsCounterexample || showsSequence(workbench.verdicts))
const shownSequence = computed(() => (wantsSequence.value ? (sequence.data.value ?? null) : null))
const fetchedPictures = useQuery(
  'runs.pictures',
  () => (savedId.value === null ? null : [savedId.value, ...deadlines.parameter(savedId.value)]),
  // A lab's hidden bug (`secret`) may be revealed while its run is open.
  { revision: () => workbench.experiment.secret },
)
const runPeriods = useQuery(
  'runs.periods',
  () => (savedId.value === null ? null : [savedId.value, ...deadlines.parameter(savedId.value)]),
  { revision: () => workbench.experiment.secret },
)
const pictures = computed(() => (stage.showsCounterexample ? [] : (fetchedPictures.data.value ?? [])))
const showsPeriods = computed(() => !narrowed.value && !stage.showsCounterexample)
/** The chart numbers the periods only above their table. A run with faults has their row before they have been read. */
const numberedPage = computed(() => {
  if (page.value === null || !showsPeriods.value) return page.value
  const numbered = numberedPeriods(runPeriods.data.value)
  const awaitsPeriods = runPeriods.pending.value && page.value.faults.length > 0
  return numbered.length > 0 || awaitsPeriods ? { ...page.value, numberedPeriods: numbered } : page.value
})
const isLoading = computed(
  () =>
    summaryStore.pending ||
    savedEvents.pending.value ||
    fetchedPictures.pending.value ||
    runPeriods.pending.value ||
    (wantsSequence.value && sequence.pending.value),
)
// The Cluster is prepared while the user reads. A sandbox has checkpoints, which leave little to replay.
useQuery(
  prepareCluster,
  () => {
    const isWorthIt = settings.isDesktopApp && !isLoading.value && !wasSandbox(workbench.experiment)
    return isWorthIt && savedId.value !== null ? [savedId.value] : null
  },
  { isLong: true },
)

async function prepareCluster(id: string): Promise<void> {
  await Promise.all([
    apiClient().request('runs.prepare', id, 'cluster'),
    import('../cluster/ClusterTab.vue'),
    import('../on-disk/OnDisk.vue'),
  ])
}

/** The chart's height depends only on the page's, so that nothing moves when the pictures arrive. */
const chartShare = 0.56
/** In a low window it ends with the page, and the pictures follow below. */
const answersPx = 184
const chartHeightMin = 520
/** From this height on, the curves keep their large figures, unless the whole chart fits only without them. */
const largeLegendPx = 560
/** A preset's scripted interventions are not the user's moves, and keep their one bar. */
const curves = computed(() => {
  const { experiment } = workbench
  const hasMoves = wasSandbox(experiment) || ownRequestsIn(experiment).length > 0
  return hasMoves ? (['moves', ...curveRows] as const) : curveRows
})
/** The late requests stand below the curve that they pull down. */
function withRequests(rows: readonly ChartRowId[]): ChartRowId[] {
  return rows.toSpliced(rows.indexOf('availability') + 1 || rows.length, 0, 'requests')
}
/** A lab's step, and a run that goes on, show all their time. */
const eventful = computed(() =>
  isDone.value && !narrowed.value && page.value ? eventfulSpan(page.value) : null,
)
const wholeRunId = ref<string | null>(null)
const showsWholeRun = computed(() => wholeRunId.value === workbench.runId)
const chartOptions = computed(() => ({
  rows: ['steps', ...withRequests(stepView()?.curves ?? curves.value), 'nodes'] as const,
  ...(pageHeight.value >= largeLegendPx && { isCompact: false }),
  keepsAxisInView: true,
  ...(eventful.value && !showsWholeRun.value && { span: eventful.value }),
  height: Math.round(
    Math.max(chartShare * pageHeight.value, Math.min(chartHeightMin, pageHeight.value - answersPx)),
  ),
  ...(isRunning.value && { nowUs: workbench.elapsedUs, coverage: workbench.coverage }),
}))
const playheadUs = computed(() =>
  workbench.phase === 'done' && workbench.nowUs > 0 && workbench.nowUs < (page.value?.endUs ?? 0)
    ? workbench.nowUs
    : null,
)

/** Steps that were asked for, as by a failed test, would be below the edge of a small stage. */
const steps = useTemplateRef<HTMLElement>('steps')
watch([steps, () => stage.showsCounterexample], ([element, isAskedFor]) => {
  if (isAskedFor) element?.scrollIntoView({ block: 'start' })
})

async function goTo(atUs: number): Promise<void> {
  await seek(atUs)
  stage.show('cluster')
}

/** A live node is recorded as stopped a moment after the move. */
function goToMove(atUs: number): Promise<void> {
  return goTo(summaryStore.summary?.moments.find((moment) => moment.atUs === atUs)?.shownUs ?? atUs)
}
</script>

<template>
  <div ref="root" class="summary" data-testid="result" :aria-busy="isLoading">
    <div ref="content" class="content" data-picture>
      <p v-if="workbench.stop" class="stopped" data-testid="stopped">{{ localize(workbench.stop) }}</p>
      <p v-for="{ kind, details } in missedLabels(workbench.experiment)" :key="kind" class="stopped">
        {{ details.map((text) => localize(text)).join(' ') }}
      </p>
      <ReadFailure :error="summaryStore.error" />
      <p v-if="!answers" class="empty">{{ t('page.empty') }}</p>
      <div
        v-else-if="answers.length > 0"
        :class="{ fixed: answers.length === 3 }"
        :aria-live="isRunning ? 'off' : 'polite'"
        data-testid="story-head"
      >
        <MarkupView :markup="answersMarkup(answers, width)" />
      </div>
      <p v-if="refusal === null" class="stopped" data-testid="read-back">
        {{ t('data.notReadBack.continue') }}
      </p>
      <DemonstrationHeading v-if="demonstration.shown?.outcome" :view="demonstration.shown" data-no-picture />
      <UntestedRule v-else />
      <ResultRemedies
        v-if="isDone && page && (narrowed?.questions.includes('why') ?? true)"
        :experiment="{ ...workbench.wholeExperiment, deadlineMs: page.measures.deadlineMs }"
        :result="page.result"
      />
      <CompareButton />
      <p v-if="tested" class="small" data-testid="tested">{{ tested }}</p>
      <p v-if="isDone && untested" class="small soft" data-testid="untested">
        {{ t('system.notTested', { faults: untested.text }) }}
      </p>
      <ResultChart
        v-if="numberedPage"
        data-picture="app.chart"
        :run="numberedPage"
        :options="chartOptions"
        :at-us="playheadUs"
        @seek="goTo"
      >
        <template #default="{ layout }">
          <button
            v-if="eventful"
            class="span text-link small"
            type="button"
            :style="{ top: `${layout.axisTop + 4}px` }"
            data-testid="chart-span"
            data-no-picture
            @click.stop="wholeRunId = showsWholeRun ? null : workbench.runId"
          >
            {{ t(showsWholeRun ? 'page.chart.eventful' : 'page.chart.whole') }}
          </button>
        </template>
      </ResultChart>
      <p v-if="live" class="small soft" data-testid="live-figures">{{ localize(live) }}</p>
      <ReadFailure :error="fetchedPictures.error.value ?? runPeriods.error.value" />
      <PeriodTable
        v-if="runPeriods.data.value && showsPeriods"
        :periods="runPeriods.data.value"
        :protocol="workbench.protocol"
        @seek="goToMove"
      />
      <ol v-if="pictures.length > 0" class="pictures" :aria-label="t('page.pictures')">
        <li v-for="(picture, i) in pictures" :key="i">
          <ResultPicture
            class="go"
            role="button"
            tabindex="0"
            :title="t('page.goTo')"
            :picture="picture"
            :earlier="pictures.slice(0, i)"
            @click="goTo(picture.atUs)"
            @keydown.enter.space.prevent.stop="goTo(picture.atUs)"
          />
        </li>
      </ol>
      <SummaryDetails v-if="answers" />
      <div v-if="shownSequence !== null" ref="steps" class="steps">
        <p v-if="violation" class="violation">
          {{ localize(readerSentence(violation.sentence), { shortTimes: true }) }}
        </p>
        <SequenceDiagram :sequence="shownSequence" @seek="seek" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.stopped {
  padding: 2px 10px;
  border-left: 3px solid var(--fault);
  font-weight: 600;
}

.summary {
  overflow: auto;
  padding: 14px clamp(16px, 2.5%, 32px) 8px;
}

.content {
  position: relative;
  display: flex;
  flex-direction: column;
  gap: 8px;
  max-width: 2200px;
  margin: auto;
}

/* The chart stays in place, however long an answer is. The rest of a longer one scrolls. */
@media (width > 900px) and (height <= 860px) {
  .fixed :deep(.three-answers) {
    grid-template-columns: minmax(0, 5fr) minmax(0, 8fr) minmax(0, 10fr);
  }

  .fixed :deep(.three-answers > div) {
    height: 158px;
    overflow-y: auto;
  }

  .fixed :deep(.answer-lead) {
    font-size: min(var(--lead-size), 23px);
    line-height: 27px;
  }

  .fixed :deep(.answer-detail) {
    font-size: 14px;
    line-height: 19px;
  }
}

.span {
  position: absolute;
  left: 0;
}

.pictures {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, max(342px, (100% - 42px) / 3)), 1fr));
  gap: 12px 20px;
}

.go {
  height: 100%;
  cursor: pointer;
}

.go:hover {
  border-color: var(--accent);
}

.steps {
  margin-inline: -16px;
}

.violation {
  margin-inline: 16px;
  font-size: 15px;
  line-height: 22px;
  overflow-wrap: anywhere;
}

@media (height > 860px) {
  .content {
    gap: 20px;
    padding-top: 12px;
  }
}
</style>
