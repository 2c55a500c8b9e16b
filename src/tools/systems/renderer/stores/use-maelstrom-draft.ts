import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { maelstromInfo } from '../../../../core/protocol/_external/maelstrom-info.ts'
import { blankDraft, withProtocol } from '../../../../renderer/stores/experiment/draft-edits.ts'
import { useDraft } from '../../../../renderer/stores/experiment/draft.ts'
import { useMaelstromProgram } from './maelstrom-program.ts'
import { useShowDraft } from '../../../../renderer/stores/actions/use-show-draft.ts'

/**
 * Opens the editor on a Maelstrom experiment, at the field for the program. By default that is the draft if it is one,
 * and otherwise a new experiment.
 */
export function useMaelstromDraft(): (experiment?: Experiment) => Promise<void> {
  const draft = useDraft()
  const maelstrom = useMaelstromProgram()
  const showDraft = useShowDraft()
  return async (experiment) => {
    if (experiment === undefined && draft.userDraft.experiment.protocol === maelstromInfo.id)
      await showDraft()
    else
      await showDraft({
        experiment: experiment ?? withProtocol(blankDraft().experiment, maelstromInfo),
        rejected: {},
      })
    maelstrom.shouldFocus = true
  }
}
