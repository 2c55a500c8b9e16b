/** The store for injections and heals that the user has requested and no frame has shown yet. */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { FaultAction } from '../../../../core/model/fault.ts'
import { targetOf } from '../../experiment/fault-edits.ts'
import { useSession } from '../session/session.ts'
import { useClicks } from './clicks.ts'

interface Injection {
  readonly action: FaultAction
  /** The fault's id; null until the host has answered. */
  readonly id: string | null
}

export const usePendingFaults = defineStore('pending-faults', () => {
  const session = useSession()
  const clicks = useClicks()
  const injections = shallowRef<readonly Injection[]>([])
  const healIds = shallowRef<readonly string[]>([])

  const heals = computed(() =>
    (session.state?.activeFaults ?? []).filter(({ id }) => healIds.value.includes(id)),
  )
  const nodes = computed(
    () =>
      new Set([
        ...injections.value.map(({ action }) => targetOf(action)),
        ...heals.value.flatMap(({ targets }) => targets),
      ]),
  )

  const isShown = ({ id }: Injection): boolean =>
    session.feedEvents.findLast((event) => event.kind === 'injected' && event.fault === id) !== undefined
  function dropShown(): void {
    if (injections.value.some(isShown)) injections.value = injections.value.filter((one) => !isShown(one))
  }
  watch(() => session.feedEvents, dropShown)
  watch([() => session.state?.runId, () => session.acceptsFaults], () => {
    injections.value = []
    healIds.value = []
  })

  async function inject(action: FaultAction, click: symbol): Promise<void> {
    const requested: Injection = { action, id: null }
    injections.value = [...injections.value, requested]
    try {
      const id = await session.inject({ ...action, atMs: 0, untilMs: null })
      clicks.note('injected', id, click)
      injections.value = injections.value.map((one) => (one === requested ? { action, id } : one))
      dropShown()
    } catch (error) {
      injections.value = injections.value.filter((one) => one !== requested)
      throw error
    }
  }

  /** Heals those of the faults whose heal is not already requested. */
  async function heal(ids: readonly string[], click: symbol): Promise<void> {
    const added = ids.filter((id) => !healIds.value.includes(id))
    healIds.value = [...healIds.value, ...added]
    for (const id of added) clicks.note('healed', id, click)
    try {
      await Promise.all(added.map((id) => session.heal(id)))
    } catch (error) {
      healIds.value = healIds.value.filter((id) => !added.includes(id))
      throw error
    }
  }

  return { injections, healIds, nodes, inject, heal }
})
