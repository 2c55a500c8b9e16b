/** The store for what the Compare tab shows: a campaign over the workbench's experiment, or two saved runs. */
import { defineStore } from 'pinia'
import { computed, ref, shallowRef } from 'vue'
import type { CampaignPlan } from '../../../contract/campaign.ts'
import type { ReportSubject } from '../../../contract/report-subject.ts'
import { canonicalJson } from '../../../core/base/canonical-json.ts'
import { hashOf } from '../../../core/base/hash.ts'
import type { Json } from '../../../core/base/json.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import { useDraft } from '../experiment/draft.ts'
import { useCampaigns } from '../library/campaigns.ts'
import { useEditor } from './editor.ts'
import { useReplay } from './replay.ts'
import { useSession } from './session/session.ts'
import { named } from './simulation.ts'
import { usePlace } from '../ui/place.ts'

export interface RunPair {
  readonly left: string
  readonly right: string
}

export const defaultSeedCount = 20

/** A comparison begins with the experiment's own seed, so that its first run is the one that the other tabs show. */
export function planOf(
  experiment: Experiment,
  grid: CampaignPlan['grid'],
  seedCount = defaultSeedCount,
): CampaignPlan {
  const from = Math.min(experiment.seed, Number.MAX_SAFE_INTEGER - seedCount)
  return {
    experiment: { ...named(experiment), driver: 'simulated' },
    source: 'experiment.json',
    grid,
    seeds: { from, upTo: from + seedCount - 1 },
    swarm: false,
  }
}

/** Equal for experiments that are simulated alike. */
export function experimentKey(experiment: Experiment): string {
  return hashOf(canonicalJson(JSON.parse(JSON.stringify({ ...named(experiment), driver: null })) as Json))
}

export const useComparison = defineStore('comparison', () => {
  const campaigns = useCampaigns()
  const draft = useDraft()
  const editor = useEditor()
  const replay = useReplay()
  const place = usePlace()
  const session = useSession()
  const key = computed(() => experimentKey(editor.experiment))
  /**
   * Campaigns with the experiments that they stay shown for, besides their own. A run that was opened from a dot has
   * another seed, for example. They outlast a reload, which would otherwise start another campaign.
   */
  const stored = useStoredForm('comparison', { anchors: [] as string[] })
  /** The plan that was asked for, until the host has accepted it. `problem` says why it has not. */
  const request = shallowRef<{
    readonly key: string
    readonly plan: CampaignPlan
    readonly problem: string | null
  } | null>(null)
  const busyCount = ref(0)
  /** The two runs for Export, with their shared deadline, once they are loaded. */
  const pairReport = shallowRef<ReportSubject | null>(null)

  const pair = computed((): RunPair | null =>
    place.compared?.kind === 'run' && replay.id !== null
      ? { left: replay.id, right: place.compared.id }
      : null,
  )
  const shown = computed(() => {
    const { state } = campaigns
    if (state === null) return null
    return stored.value.anchors.includes(`${state.id} ${key.value}`) ||
      experimentKey(state.plan.experiment) === key.value
      ? state
      : null
  })
  const requested = computed(() => (request.value?.key === key.value ? request.value : null))
  /** While a comparison is being opened, the tab starts nothing by itself. */
  const isBusy = computed(() => busyCount.value > 0)

  async function whileBusy<T>(work: () => Promise<T>): Promise<T> {
    busyCount.value++
    try {
      return await work()
    } finally {
      busyCount.value--
    }
  }

  /** Keeps the current campaign shown for the experiment with this key. */
  function anchor(forKey = key.value): void {
    if (campaigns.state !== null)
      stored.value = { anchors: [...new Set([...stored.value.anchors, `${campaigns.state.id} ${forKey}`])] }
  }

  function start(plan: CampaignPlan): Promise<void> {
    const own = (request.value = { key: key.value, plan, problem: null })
    place.adjust({ compared: null })
    return whileBusy(async () => {
      try {
        await apiClient().request('campaigns.start', plan)
        await campaigns.load()
        if (request.value !== own) return
        anchor(own.key)
        request.value = null
      } catch (error) {
        if (request.value === own) request.value = { ...own, problem: (error as Error).message }
      }
    })
  }

  /** Shows the campaign that a command makes the host's current one, with its experiment unless a run is there. */
  async function adopt(command: Promise<unknown>): Promise<void> {
    const { source } = place
    request.value = null
    await command
    await campaigns.load()
    if (place.source !== source || campaigns.state === null || shown.value !== null) return
    const { experiment } = campaigns.state.plan
    const isOwn =
      experimentKey({ ...editor.experiment, deadlineMs: 0 }) ===
      experimentKey({ ...experiment, deadlineMs: 0 })
    if (!isOwn && !session.isActive && !replay.isOpen) draft.view(experiment)
    anchor()
  }

  return { key, pair, pairReport, shown, requested, isBusy, whileBusy, anchor, start, adopt }
})
