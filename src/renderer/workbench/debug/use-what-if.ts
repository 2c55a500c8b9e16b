import type { BranchChange } from '../../../core/debug/branch/branch.ts'
import { useNotices } from '../../shell/notices.ts'
import { usePlayhead } from '../timeline/use-playhead.ts'
import { useReplay } from '../stores/replay.ts'
import { useSelection } from '../stores/selection.ts'

/**
 * Takes the run that is over back to a moment and lets it go on from there with something changed. One that is another run from
 * its beginning on is told at once.
 */
export function useWhatIf(): (atUs: number, change: BranchChange) => Promise<void> {
  const goTo = usePlayhead()
  const replay = useReplay()
  const selection = useSelection()
  const notices = useNotices()
  return async (atUs, change) => {
    await goTo(atUs)
    try {
      await replay.branch(change)
      selection.clear()
      // A what-if asks for the outcome, so it plays.
      replay.isPlaying = atUs > 0
      if (atUs > 0) return
      replay.seek(replay.endUs)
      selection.storyIsOpen = true
    } catch (problem) {
      notices.complain(problem)
    }
  }
}
