<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { budgetOf } from '../../core/experiment/all-faults.ts'
import { budgets, type Budget } from '../../core/model/budget.ts'
import { effectSentences, struckAlike } from '../../core/words/narration.ts'
import { refusalSentences } from '../../core/words/refusal-text.ts'
import { targetText } from '../../core/fault/target-text.ts'
import { isAfterEnd, unreachedFaults } from '../../core/fault/unreached-faults.ts'
import { sentence } from '../../core/model/sentence.ts'
import { faultBands } from '../workbench/fault-bands.ts'
import { secondsText } from '../kit/time-text.ts'
import { useFaultText } from '../workbench/use-fault-text.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useBench } from '../workbench/bench.ts'
import { useDraft } from './draft.ts'
import { usePlayhead } from '../workbench/use-playhead.ts'
import { useSession } from '../workbench/session.ts'
import BudgetLabel from './BudgetLabel.vue'
import ChoiceField from '../kit/ChoiceField.vue'
import Icon from '../kit/Icon.vue'

const { t } = useI18n()
const { word, say, sayAll } = useSpeech()
const textOf = useFaultText()
const bench = useBench()
const draft = useDraft()
const session = useSession()
const goTo = usePlayhead()

const bands = computed(() => faultBands(bench.faultEvents, bench.measures?.faults))
const over = computed(() => bands.value.filter((band) => band.toUs !== null).reverse())
/** What each fault that is over did, in words. */
const effects = computed(() => {
  const nodes = new Map<string, number | null>()
  const known = new Map<string, string>()
  for (const event of bench.faultEvents) {
    if (event.kind === 'injected') nodes.set(event.fault, struckAlike(event.faultKind, event.targets))
    else if (event.kind === 'healed')
      known.set(event.fault, sayAll(effectSentences(event.effect, nodes.get(event.fault))))
  }
  for (const report of bench.measures?.faults ?? [])
    if (report.refusals !== undefined) known.set(report.fault, sayAll(refusalSentences(report)))
  return known
})
/** What the next run will do; what the run that goes on will do yet. */
const planned = computed(() =>
  (session.isOn ? bench.experiment : draft.experiment).faults
    .map((fault, index) => ({ fault, index }))
    .filter(({ fault }) => !session.isOn || fault.atMs * 1000 > bench.ranUs),
)
/** What the run on the bench never came to, once it is over. */
const unreached = computed(() =>
  bench.phase === 'done'
    ? unreachedFaults(bench.experiment.faults, bench.measures?.faults ?? bands.value)
    : [],
)
/** The draft or the run that goes on. */
const durationSeconds = computed(() => (session.isOn ? bench : draft).experiment.durationSeconds)
/** Only a storm needs to be told; a budget that a file brought along can be lifted. */
const hasBudget = computed(() => draft.experiment.storm !== null || draft.experiment.budget !== undefined)
const isOver = computed(() => bench.mode === 'replay' || bench.phase === 'done')
/** The label of the run that is over is not said twice. */
const isSaidBelow = computed(
  () =>
    isOver.value && JSON.stringify(budgetOf(draft.experiment)) === JSON.stringify(budgetOf(bench.experiment)),
)
const isEditable = computed(() => !session.isOn && bench.mode !== 'replay')
</script>

<template>
  <div class="schedule">
    <h2 v-if="bench.mode !== 'replay'" class="section">{{ t('schedule.planned') }}</h2>
    <p v-if="planned.length === 0 && bench.mode !== 'replay'" class="row soft small">
      {{ t(session.isOn ? 'schedule.nothingLeft' : 'schedule.nothing') }}
    </p>
    <ChoiceField
      v-if="isEditable && hasBudget"
      :label="word('budget.title')"
      :value="draft.experiment.budget ?? 'beyond-fault-model'"
      :choices="budgets.map((value) => ({ value, label: word(`budget.${value}`) }))"
      @change="(budget) => draft.set({ budget: budget as Budget })"
    />
    <BudgetLabel
      v-if="bench.mode !== 'replay' && !isSaidBelow"
      :experiment="(session.isOn ? bench : draft).experiment"
    />
    <ul v-if="bench.mode !== 'replay'">
      <li v-for="{ fault, index } in planned" :key="index" class="row">
        <span class="mono soft time">{{ t('unit.seconds', { value: (fault.atMs / 1000).toFixed(1) }) }}</span>
        <span class="what">
          {{ word(`fault.kind.${fault.kind}`) }} <span class="mono">{{ textOf(targetText(fault)) }}</span>
          <span v-if="isAfterEnd(fault, durationSeconds)" class="effect small inert">{{
            say(sentence('fault.afterEnd', { seconds: durationSeconds }))
          }}</span>
        </span>
        <button
          v-if="isEditable"
          class="button quiet narrow"
          type="button"
          :aria-label="t('schedule.remove')"
          @click="draft.removeFault(index)"
        >
          <Icon name="close" />
        </button>
      </li>
    </ul>
    <h2 v-if="over.length + unreached.length > 0" class="section">{{ t('schedule.over') }}</h2>
    <BudgetLabel v-if="isOver" :experiment="bench.experiment" is-judged />
    <ul>
      <li v-for="(fault, i) in unreached" :key="`unreached ${i}`" class="row" data-testid="unreached">
        <span class="mono soft time">{{ secondsText(fault.atMs * 1000) }}</span>
        <span class="what">
          {{ word(`fault.kind.${fault.kind}`) }} <span class="mono">{{ textOf(targetText(fault)) }}</span>
          <span class="effect small inert">{{ word('fault.unreached') }}</span>
        </span>
      </li>
      <li v-for="band in over" :key="band.id">
        <button class="row over" type="button" @click="goTo(band.fromUs)">
          <span class="mono soft time">{{ secondsText(band.fromUs) }}</span>
          <span class="what">
            {{ word(`fault.kind.${band.kind}`) }} <span class="mono">{{ textOf(band.text) }}</span>
            <span class="effect small" :class="{ inert: band.isInert }">{{ effects.get(band.id) }}</span>
          </span>
        </button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.row {
  display: flex;
  align-items: baseline;
  gap: 8px;
  width: 100%;
  min-height: 28px;
  padding: 4px 12px;
  border: 0;
  background: transparent;
  text-align: left;
}

.over:hover {
  background: var(--hover);
}

.time {
  flex: none;
}

.what {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}

.what .mono {
  margin-left: 2px;
}

.effect {
  display: block;
  color: var(--text-soft);
}

.effect.inert {
  color: var(--unknown);
}
</style>
