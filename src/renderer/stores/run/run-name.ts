import { defineStore } from 'pinia'
import { computed } from 'vue'
import { seenAfter } from '../../../contract/merged-texts.ts'
import { apiClient } from '../../api/api-client.ts'
import { useRuns } from '../library/runs.ts'
import { useRunTitle } from '../library/use-run-title.ts'
import { useReplay } from './replay.ts'
import { useSession } from './session/session.ts'
import { useWorkbench } from './workbench.ts'

/** The name of the shown run or, before a run, of the draft. */
export const useRunName = defineStore('run-name', () => {
  const replay = useReplay()
  const runs = useRuns()
  const session = useSession()
  const workbench = useWorkbench()
  const titleOf = useRunTitle()

  const givenName = computed(() => {
    const { runId } = workbench
    if (replay.detail?.summary.id === runId) return replay.detail.summary.givenName
    return session.state?.runId === runId ? session.state.givenName : undefined
  })
  const title = computed(() => titleOf({ name: workbench.experiment.name, givenName: givenName.value }))

  /** A blank name brings back that of the run's experiment. A preview is saved by it. `before` is the given name that the user saw. */
  async function rename(runId: string, name: string, before = ''): Promise<void> {
    const seen = seenAfter({ name: before })
    const stored = await apiClient().request('runs.rename', runId, name, seen)
    replay.applyName(runId, stored === '' ? undefined : stored)
    if (runs.isLoaded) void runs.load()
  }

  return { givenName, title, rename }
})
