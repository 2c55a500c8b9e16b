/** The state that the stage and the panel share in the steps after an incident. */
import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { illustrationOf } from '../../../../core/lab/display/illustration.ts'
import { isIncidentStep, type IncidentStep } from '../../../../core/lab/incident/incident.ts'
import type { LabStep } from '../../../../core/lab/lab.ts'
import type { IncidentAccount } from '../../../../core/report/happened/account.ts'
import { currentLanguage } from '../../../kit/text/text.ts'
import { useQuery, type Query } from '../../../stores/host/use-query.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useReplay } from '../../../stores/run/replay.ts'
import { usePlace } from '../../../stores/ui/place.ts'

export interface WhatHappened {
  /** The incident that the open step looks back on, if any. */
  readonly incident: ComputedRef<IncidentStep | undefined>
  readonly account: Query<IncidentAccount>
  /** The attempt that is on the stage in place of the picture. */
  readonly openRunId: Readonly<Ref<string | null>>
  openRun(id: string): void
  closeRun(): void
}

export function useWhatHappened(step: () => LabStep | null): WhatHappened {
  const labs = useLabs()
  const replay = useReplay()
  const place = usePlace()
  const incident = computed(() =>
    labs.opened?.steps.filter(isIncidentStep).find(({ id }) => id === illustrationOf(step()).whatHappened),
  )
  const account = useQuery(
    'labs.whatHappened',
    () => (incident.value ? [labs.opened!.id, incident.value.id, currentLanguage.value] : null),
    {
      revision: () => incident.value && [labs.progress.runs, labs.progress.attempts?.[incident.value.id]],
      isLong: true,
    },
  )
  const openRunId = shallowRef<string | null>(null)

  function openRun(id: string): void {
    const endUs = account.data.value?.repairs.find(({ runId }) => runId === id)?.endUs ?? 0
    openRunId.value = id
    void replay.open(id, () => endUs)
    place.adjust({ tab: 'cluster' })
  }

  function closeRun(): void {
    if (openRunId.value === null) return
    openRunId.value = null
    replay.close()
    place.adjust({ tab: 'cluster' })
  }

  // A student who leaves the lab may be going to this very run.
  watch(
    () => step()?.id,
    (id) => id !== undefined && closeRun(),
  )
  // The title bar can close the run too.
  watch(
    () => place.source.kind,
    (kind) => kind === 'current' && closeRun(),
  )
  return { incident, account, openRunId, openRun, closeRun }
}
