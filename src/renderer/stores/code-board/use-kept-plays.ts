/** The plays of the code that is on the board. The host stores every change. */
import { computed, shallowRef, type ShallowRef } from 'vue'
import type { KeptPlays } from '../../../contract/code-board.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { onPageUnload } from '../../kit/page-unload.ts'
import { localize } from '../../kit/text/text.ts'
import { useNotices } from '../ui/notices.ts'
import { noPlays } from './kept-plays.ts'
import { useQuery } from '../host/use-query.ts'

export interface PlayStore {
  /** Null until those of the present owner are read. */
  readonly kept: Readonly<ShallowRef<KeptPlays | null>>
  readonly change: (edit: (kept: KeptPlays) => KeptPlays) => void
}

export function useKeptPlays(owner: () => string | null): PlayStore {
  const notices = useNotices()
  /** By owner, the changes that have not been sent yet. */
  const unsaved = new Map<string, KeptPlays>()
  let hasFailed = false

  /** A full disk would otherwise cause a notice at every move. */
  async function saveAll(): Promise<void> {
    const requests = [...unsaved].map(([name, plays]) => apiClient().request('code.setPlays', name, plays))
    unsaved.clear()
    try {
      await Promise.all(requests)
      hasFailed = false
    } catch (error) {
      if (!hasFailed) notices.showError(error)
      hasFailed = true
    }
  }
  const save = latestOnly<void>(saveAll)
  onPageUnload(saveAll)

  async function read(name: string): Promise<ShallowRef<KeptPlays>> {
    await save()
    const { kept, problem } = await apiClient().request('code.getPlays', name)
    if (problem !== null) notices.showError(localize(problem))
    return shallowRef(kept ?? noPlays)
  }
  // After a failed read there is nothing to change, since saving would replace the stored plays.
  const { data } = useQuery(read, () => (owner() === null ? null : [owner()!]))

  return {
    kept: computed(() => data.value?.value ?? null),
    change(edit) {
      const kept = data.value
      if (kept === undefined) return
      kept.value = edit(kept.value)
      unsaved.set(owner()!, kept.value)
      void save()
    },
  }
}
