<script setup lang="ts">
import { computed } from 'vue'
import type { BackOff } from '../../../core/workload/policy/back-off.ts'
import {
  breakerDefaults,
  policyBounds as bounds,
  type ClientPolicy,
} from '../../../core/workload/policy/client-policy.ts'
import { t } from '../../kit/text/text.ts'
import { usePolicySummary } from './policy-summary.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftChoiceField from './DraftChoiceField.vue'
import DraftNumberField from './DraftNumberField.vue'
import SettingsFold from './SettingsFold.vue'

/** The clients' timeouts, retries, backoff, circuit breaker and load balancing. */
const { open } = defineProps<{ open?: boolean }>()
const draft = useDraft()
const editor = useEditor()

const policy = computed(() => editor.experiment.workload.policy)
const summary = usePolicySummary(() => editor.experiment)
const timeoutChoices = computed(() => [
  { value: 'fixed', label: t('policy.timeoutFixed') },
  { value: 'adaptive', label: t('policy.timeoutAdaptive') },
])
const backOffChoices = computed(() => [
  { value: 'none', label: t('policy.backOffNone') },
  { value: 'fixed', label: t('policy.backOffFixed') },
  { value: 'exponential', label: t('policy.backOffExponential') },
])
const jitterChoices = computed(() => [
  { value: 'none', label: t('policy.jitterNone') },
  { value: 'full', label: t('policy.jitterFull') },
])
const breakerChoices = computed(() => [
  { value: 'false', label: t('editor.off') },
  { value: 'true', label: t('editor.on') },
])
const balanceChoices = computed(() => [
  { value: 'leader', label: t('policy.balanceLeader') },
  { value: 'round-robin', label: t('policy.balanceRoundRobin') },
  { value: 'least-loaded', label: t('policy.balanceLeastLoaded') },
  { value: 'power-of-two', label: t('policy.balancePowerOfTwo') },
])

type Breaker = NonNullable<ClientPolicy['breaker']>
const breakerSettings: readonly (keyof Breaker)[] = ['failures', 'openMs', 'probes']

function setBackOff(change: Partial<BackOff>): void {
  draft.setPolicy({ backOff: { ...policy.value.backOff, ...change } })
}

function setBreaker(change: Partial<Breaker>): void {
  draft.setPolicy({ breaker: { ...breakerDefaults, ...policy.value.breaker, ...change } })
}

function breakerUnit(name: keyof Breaker): string {
  if (name === 'openMs') return 'ms'
  return name === 'failures' ? t('policy.failuresUnit') : ''
}
</script>

<template>
  <SettingsFold :title="t('policy.title')" :summary="summary" :open="open">
    <DraftChoiceField
      path="workload.policy.balance"
      :label="t('policy.balance')"
      :value="policy.balance"
      :choices="balanceChoices"
      @change="(balance) => draft.setPolicy({ balance: balance as ClientPolicy['balance'] })"
    />
    <DraftChoiceField
      path="workload.policy.timeout"
      :label="t('policy.timeout')"
      :value="policy.timeout"
      :choices="timeoutChoices"
      @change="(timeout) => draft.setPolicy({ timeout: timeout as ClientPolicy['timeout'] })"
    />
    <DraftNumberField
      path="workload.policy.timeoutMs"
      :label="policy.timeout === 'fixed' ? t('policy.timeoutMs') : t('policy.timeoutMsFirst')"
      :value="policy.timeoutMs"
      :min="bounds.timeoutMs[0]"
      :max="Math.min(bounds.timeoutMs[1], policy.giveUpMs)"
      unit="ms"
      @change="(timeoutMs) => timeoutMs !== null && draft.setPolicy({ timeoutMs })"
    />
    <DraftNumberField
      path="workload.policy.giveUpMs"
      :label="t('policy.giveUpMs')"
      :hint="t('policy.giveUpHint')"
      :value="policy.giveUpMs"
      :min="Math.max(bounds.giveUpMs[0], policy.timeoutMs)"
      :max="bounds.giveUpMs[1]"
      unit="ms"
      @change="(giveUpMs) => giveUpMs !== null && draft.setPolicy({ giveUpMs })"
    />
    <DraftNumberField
      path="workload.policy.retries"
      :label="t('policy.retries')"
      :value="policy.retries"
      :min="bounds.retries[0]"
      :max="bounds.retries[1]"
      whole
      @change="(retries) => retries !== null && draft.setPolicy({ retries })"
    />
    <DraftChoiceField
      path="workload.policy.backOff.kind"
      :label="t('policy.backOff')"
      :value="policy.backOff.kind"
      :choices="backOffChoices"
      @change="(kind) => setBackOff({ kind: kind as BackOff['kind'] })"
    />
    <template v-if="policy.backOff.kind !== 'none'">
      <DraftNumberField
        path="workload.policy.backOff.baseMs"
        :label="t('policy.baseMs')"
        :value="policy.backOff.baseMs"
        :min="bounds.baseMs[0]"
        :max="bounds.baseMs[1]"
        unit="ms"
        @change="(baseMs) => baseMs !== null && setBackOff({ baseMs })"
      />
      <DraftNumberField
        v-if="policy.backOff.kind === 'exponential'"
        path="workload.policy.backOff.maxMs"
        :label="t('policy.maxMs')"
        :value="policy.backOff.maxMs"
        :min="bounds.maxMs[0]"
        :max="bounds.maxMs[1]"
        unit="ms"
        @change="(maxMs) => maxMs !== null && setBackOff({ maxMs })"
      />
      <DraftChoiceField
        path="workload.policy.backOff.jitter"
        :label="t('policy.jitter')"
        :value="policy.backOff.jitter"
        :choices="jitterChoices"
        @change="(jitter) => setBackOff({ jitter: jitter as BackOff['jitter'] })"
      />
    </template>
    <DraftChoiceField
      path="workload.policy.breaker"
      :label="t('policy.breaker')"
      :hint="t('policy.breakerHint')"
      :value="String(policy.breaker !== null)"
      :choices="breakerChoices"
      @change="(on) => (on === 'true' ? setBreaker({}) : draft.setPolicy({ breaker: null }))"
    />
    <template v-if="policy.breaker !== null">
      <DraftNumberField
        v-for="name in breakerSettings"
        :key="name"
        :path="`workload.policy.breaker.${name}`"
        :label="t(`policy.${name}`)"
        :value="policy.breaker[name]"
        :min="bounds[name][0]"
        :max="bounds[name][1]"
        :unit="breakerUnit(name)"
        :whole="name !== 'openMs'"
        @change="(value) => value !== null && setBreaker({ [name]: value })"
      />
    </template>
    <DraftNumberField
      path="workload.policy.bulkhead"
      :label="t('policy.bulkhead')"
      :hint="t('policy.bulkheadHint')"
      :value="policy.bulkhead"
      :min="bounds.bulkhead[0]"
      :max="bounds.bulkhead[1]"
      :placeholder="t('policy.any')"
      optional
      whole
      @change="(bulkhead) => draft.setPolicy({ bulkhead })"
    />
    <DraftNumberField
      path="workload.policy.hedgeAfterMs"
      :label="t('policy.hedgeAfterMs')"
      :hint="t('policy.hedgeHint')"
      :value="policy.hedgeAfterMs"
      :min="bounds.hedgeAfterMs[0]"
      :max="bounds.hedgeAfterMs[1]"
      unit="ms"
      :placeholder="t('policy.never')"
      optional
      @change="(hedgeAfterMs) => draft.setPolicy({ hedgeAfterMs })"
    />
  </SettingsFold>
</template>
