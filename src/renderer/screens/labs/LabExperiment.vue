<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import type { LabCheckResult, LabStep } from '../../../core/lab/lab.ts'
import { isLiveStep, restartChecksOf } from '../../../core/lab/restart-check.ts'
import { currentLanguage, localize, t } from '../../kit/text.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { useSession } from '../../stores/run/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import Icon from '../../kit/Icon.vue'
import LabRestartTasks from './LabRestartTasks.vue'
import LabSettings from './LabSettings.vue'
import Prose from '../../kit/Prose.vue'
import FormulaText from '../../kit/FormulaText.vue'

const { lab, step } = defineProps<{ lab: string; step: LabStep & { readonly kind: 'experiment' } }>()
const labs = useLabs()
const session = useSession()
const notices = useNotices()
const replay = useReplay()
const settings = useSettings()
const workbench = useWorkbench()
const { canFinish, finish, run } = useRunControl()

const result = shallowRef<LabCheckResult | null>(null)
const checkedRunId = shallowRef<string | null>(null)
/** The result stays while the student tries again, because it says what to change. */
const isOtherRunShown = computed(() => workbench.runId !== null && workbench.runId !== checkedRunId.value)
const isChecking = shallowRef(false)
const isPassed = computed(() => labs.progress.passed.includes(step.id))
const isEarlierRunKept = computed(
  () => result.value?.passed === true && labs.progress.runs[step.id] !== checkedRunId.value,
)
/** Whether the run on the workbench belongs to this step. */
const isStepRun = computed(() => workbench.experiment.name === step.experiment.name)
/** The id of the finished run that can be submitted; null if there is none. */
const runId = computed(() => (isStepRun.value && workbench.phase === 'done' ? workbench.runId : null))
const statusText = computed(() => {
  if (runId.value !== null) return t('labs.canHandIn')
  if (session.isActive) return isStepRun.value ? t('labs.whenFinished') : t('labs.otherRun')
  return t('labs.runFirst')
})

async function submitRun(): Promise<void> {
  if (runId.value === null || isChecking.value) return
  isChecking.value = true
  result.value = null
  checkedRunId.value = runId.value
  try {
    result.value = await labs.check(lab, step.id, runId.value)
  } catch (error) {
    notices.showError(error)
  }
  isChecking.value = false
}

/** A checklist replaces the buttons, and its last item includes the check. */
const hasTasks = computed(() => restartChecksOf(step).length > 0)
watch(runId, () => hasTasks.value && submitRun())
const isSimulated = computed(() => !settings.drivers.includes(step.experiment.driver))
</script>

<template>
  <div>
    <Prose :text="step.text[currentLanguage]" />
    <p v-if="isLiveStep(step)" class="driver small soft" data-testid="live-note">
      {{ t(isSimulated ? 'restart.simulated' : 'restart.live') }}
    </p>
    <LabSettings :free="step.free" />
    <LabRestartTasks v-if="hasTasks" :step="step" />
    <div v-else class="row">
      <button
        v-if="session.isActive && isStepRun"
        class="button"
        type="button"
        :disabled="!canFinish"
        :title="
          canFinish
            ? undefined
            : t(session.state?.phase === 'starting' ? 'bench.whyStarting' : 'bench.whyStopping')
        "
        @click="finish"
      >
        <Icon name="finish" />{{ t('bench.finish') }}
      </button>
      <button v-if="replay.isOpen" class="button" type="button" @click="run()">
        <Icon name="run" />{{ t('bench.run') }}
      </button>
      <button
        class="button primary"
        type="button"
        data-testid="hand-in"
        :disabled="runId === null"
        @click="submitRun"
      >
        {{ t('labs.handIn') }}
      </button>
      <span class="small soft">{{ statusText }}</span>
    </div>
    <div v-if="result" class="result" data-testid="lab-result" :data-passed="result.passed" role="status">
      <p v-if="isOtherRunShown" class="other-run">{{ t('labs.otherRunResult') }}</p>
      <ul>
        <li v-for="(item, i) in result.items" :key="i" class="item" :class="{ passed: item.passed }">
          <Icon :name="item.passed ? 'check' : 'cross'" /><span
            >{{ localize(item.sentence)
            }}<strong v-if="item.help" class="help"><FormulaText :text="item.help[currentLanguage]" /></strong
          ></span>
        </li>
      </ul>
      <p class="total">{{ t(result.passed ? 'labs.stepPassed' : 'labs.stepFailed') }}</p>
      <p v-if="isEarlierRunKept" class="soft">{{ t('labs.earlierRunKept') }}</p>
    </div>
    <p v-else-if="isPassed" class="item passed"><Icon name="check" />{{ t('labs.passedBefore') }}</p>
    <details class="hint-box">
      <summary>{{ t('labs.hint') }}</summary>
      <Prose :text="step.hint[currentLanguage]" />
    </details>
  </div>
</template>

<style scoped>
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin: 8px 0 12px;
}

.driver {
  margin-top: 8px;
  padding-left: 10px;
  border-left: 3px solid var(--line-strong);
}

.result {
  margin-bottom: 12px;
}

.item {
  display: flex;
  gap: 8px;
  padding: 3px 0;
  color: var(--violation);
}

.item .icon {
  margin-top: 3px;
}

.item.passed {
  color: var(--ok);
}

.help {
  display: block;
  color: var(--text);
  font-weight: 400;
}

.other-run {
  font-weight: 600;
}

.total {
  padding-top: 6px;
  font-weight: 600;
}

.hint-box summary {
  cursor: pointer;
  color: var(--text-soft);
}
</style>
