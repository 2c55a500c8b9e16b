<script setup lang="ts">
/** The side panel of an incident: its story, the goals, the student's actions and the hints. */
import { computed, nextTick, useTemplateRef } from 'vue'
import type { IncidentStep } from '../../../../core/lab/incident/incident.ts'
import type { Lab } from '../../../../core/lab/lab.ts'
import { operatorActionText } from '../../../../core/narrative/operator-action-text.ts'
import Prose from '../../../kit/prose/Prose.vue'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useStoredForm } from '../../../kit/use-stored-form.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useOnCall } from '../../../stores/run/on-call.ts'
import { useSession } from '../../../stores/run/session/session.ts'
import type { Goal } from '../steps/goal.ts'
import LabGoals from '../steps/LabGoals.vue'
import LabPanel from '../steps/LabPanel.vue'
import LabSection from '../steps/LabSection.vue'

const { lab, step } = defineProps<{ lab: Lab; step: IncidentStep }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()
const onCall = useOnCall()
const session = useSession()

const status = computed(() => onCall.attempt?.status)
const goals = computed(() =>
  step.incident.goals.map(({ label }, i): Goal => {
    const [title, goal] = [label[currentLanguage.value], status.value?.goals[i]]
    if (goal === undefined) return { state: 'open', title }
    return {
      state: goal.status === 'unmet' ? 'failed' : goal.status,
      title,
      detail: localize(goal.sentence, { shortTimes: true }),
    }
  }),
)
/** The newest comes first, so that its result is in sight. */
const actions = computed(() =>
  (status.value?.actions ?? [])
    .map(({ action, atUs, result }) => ({
      name: localize(operatorActionText(action, step.experiment.protocol)),
      time: t('onCall.at', { seconds: Math.floor(atUs / 1e6) }),
      result: localize(result),
    }))
    .toReversed(),
)
const isPassed = computed(() => labs.progress.passed.includes(step.id))
const verdict = computed(() => {
  const { attempt } = onCall
  if (attempt === null || attempt.endUs === null) return null
  if (attempt.isRecorded) return attempt.passed ? 'passed' : 'failed'
  // The note, or the heading of a failed run, says why an attempt could not be recorded.
  return attempt.note === null && session.state?.phase !== 'failed' ? 'saving' : null
})

const hints = useStoredForm(`hints of ${lab.id} ${step.id}`, { count: 0 })
const hintList = useTemplateRef<HTMLElement>('hintList')
async function showHint(): Promise<void> {
  hints.value.count++
  await nextTick()
  // The focus scrolls the hint into view, and the button goes with the last one.
  hintList.value?.querySelector<HTMLElement>('.given-hint:last-child')?.focus()
}
</script>

<template>
  <LabPanel :title="step.incident.title[currentLanguage]">
    <Prose :text="step.text[currentLanguage]" />
    <LabSection :title="t('goals.title')">
      <LabGoals v-slot="{ index: goal }" :goals="goals">
        <template
          v-if="step.incident.goals[goal]?.kind === 'drill' && onCall.canAct && status?.drill !== 'begun'"
        >
          <button
            class="button drill"
            type="button"
            :disabled="status?.drill !== 'ready'"
            :title="t('incident.about.drill')"
            @click="onCall.act({ kind: 'drill' })"
          >
            {{ t('incident.menu.drill') }}
          </button>
        </template>
      </LabGoals>
    </LabSection>
    <LabSection v-if="actions.length > 0" :title="t('onCall.done')">
      <ul data-testid="actions" aria-live="polite">
        <li v-for="({ name, time, result }, i) in actions" :key="actions.length - i" class="taken-action">
          <strong>{{ name }}</strong> <span class="time soft small">{{ time }}</span>
          <p class="soft small">{{ result }}</p>
        </li>
      </ul>
    </LabSection>
    <LabSection v-if="step.incident.hints.length > 0">
      <div ref="hintList">
        <div
          v-for="(hint, i) in step.incident.hints.slice(0, hints.count)"
          :key="i"
          class="given-hint"
          tabindex="-1"
        >
          <strong>{{ t('onCall.hint', { number: i + 1, count: step.incident.hints.length }) }}</strong>
          <Prose :text="hint[currentLanguage]" />
        </div>
      </div>
      <button v-if="hints.count < step.incident.hints.length" class="button" type="button" @click="showHint">
        {{ t(hints.count === 0 ? 'onCall.firstHint' : 'onCall.nextHint') }}
      </button>
    </LabSection>
    <template v-if="onCall.attempt || isPassed" #footer>
      <p v-if="verdict" class="outcome" role="status" data-testid="outcome" :data-verdict="verdict">
        <strong>{{ t(`onCall.verdict.${verdict}`) }}</strong>
        {{ status?.outcome && localize(status.outcome.sentence, { shortTimes: true }) }}
      </p>
      <p v-if="onCall.attempt?.note" class="outcome soft small" role="status">
        {{ localize(onCall.attempt.note) }}
      </p>
      <span v-if="onCall.attempt" class="fill soft">{{
        t('onCall.attempt', { number: onCall.attempt.number })
      }}</span>
      <button
        v-if="onCall.isOnStage"
        class="button"
        :class="{ primary: verdict === 'failed' && !isPassed }"
        type="button"
        :disabled="session.isContinuing"
        @click="onCall.start()"
      >
        {{ t(session.isContinuing ? 'onCall.starting' : 'onCall.again') }}
      </button>
      <button
        v-if="isPassed && index < lab.steps.length - 1"
        class="button primary"
        type="button"
        @click="index++"
      >
        {{ t('labs.next') }}
      </button>
    </template>
  </LabPanel>
</template>

<style scoped>
.drill {
  margin-top: 4px;
}

.taken-action {
  position: relative;
  padding: 3px 0 3px 26px;
}

.taken-action::before {
  position: absolute;
  top: 9px;
  left: 4px;
  width: 8px;
  height: 8px;
  background: var(--series-3);
  content: '';
  rotate: 45deg;
}

.time {
  white-space: nowrap;
}

.given-hint {
  margin-bottom: 8px;
  scroll-margin-bottom: 48px;
}

.outcome {
  flex-basis: 100%;
}

[data-verdict='passed'] strong {
  color: var(--ok);
}

[data-verdict='failed'] strong {
  color: var(--violation);
}
</style>
