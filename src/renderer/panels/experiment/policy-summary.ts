import { computed, type ComputedRef } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import {
  clientPolicyDefaults,
  siteClientTimeouts,
  type ClientPolicy,
} from '../../../core/workload/policy/client-policy.ts'
import { t } from '../../kit/text/text.ts'

/** One line that lists where an experiment's client policy differs from the defaults for its sites. */
export function usePolicySummary(experiment: () => Experiment): ComputedRef<string> {
  const balances: Record<ClientPolicy['balance'], string> = {
    leader: 'balanceLeader',
    'round-robin': 'balanceRoundRobin',
    'least-loaded': 'balanceLeastLoaded',
    'power-of-two': 'balancePowerOfTwo',
  }
  return computed(() => {
    const defaults = { ...clientPolicyDefaults, ...siteClientTimeouts(experiment()) }
    const { balance, timeout, timeoutMs, giveUpMs, retries, backOff, breaker, bulkhead, hedgeAfterMs } =
      experiment().workload.policy
    const parts: (string | null)[] = [
      balance === defaults.balance ? null : t(`policy.${balances[balance]}`),
      timeout === 'adaptive' ? t('policy.saidTimeoutAdaptive') : null,
      timeoutMs === defaults.timeoutMs ? null : t('policy.saidTimeoutMs', { value: timeoutMs }),
      giveUpMs === defaults.giveUpMs ? null : t('policy.saidGiveUpMs', { value: giveUpMs }),
      retries === defaults.retries ? null : t('policy.saidRetries', { value: retries }),
      backOff.kind === 'fixed' ? t('policy.saidBackOffFixed') : null,
      backOff.kind === 'exponential' ? t('policy.saidBackOffExponential') : null,
      backOff.kind !== 'none' && backOff.jitter === 'none' ? t('policy.saidNoJitter') : null,
      breaker === null ? null : t('policy.saidBreaker'),
      bulkhead === null ? null : t('policy.saidBulkhead', { value: bulkhead }),
      hedgeAfterMs === null ? null : t('policy.saidHedge'),
    ]
    const differences = parts.filter((part) => part !== null)
    return differences.length === 0 ? t('policy.usual') : differences.join(' · ')
  })
}
