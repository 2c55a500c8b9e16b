import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { systemProtocol } from '../../../../core/protocol/_external/system-manifest.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useShowDraft } from '../../../../renderer/stores/actions/use-show-draft.ts'
import { useDraft } from '../../../../renderer/stores/experiment/draft.ts'
import type { RequestLaunch } from '../../../../renderer/stores/tools.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { useSettings } from '../../../../renderer/stores/ui/settings.ts'
import { useMaelstromProgram } from './maelstrom-program.ts'
import { useMaelstromDraft } from './use-maelstrom-draft.ts'

/**
 * The request that starts an experiment on real processes, or null after a notice has told the user why it cannot start.
 * Only the user's own click starts a program or an adapter. So an experiment from a link or lab is shown instead, and only
 * the workbench's own (`isCurrent`) is started.
 */
export async function prepareLaunch(
  requested: Experiment,
  isCurrent: boolean,
): Promise<RequestLaunch | null> {
  if (requested.protocol === 'maelstrom') return prepareProgram(requested, isCurrent)
  if (requested.protocol === systemProtocol) return prepareAdapter(requested, isCurrent)
  return (experiment) => apiClient().request('session.start', experiment)
}

async function prepareProgram(requested: Experiment, isCurrent: boolean): Promise<RequestLaunch | null> {
  const notices = useNotices()
  const { program } = useMaelstromProgram()
  if (useSettings().isWebEdition) {
    notices.showError(t('start.needsApp'))
    return null
  }
  if (isCurrent && program.bin !== '')
    return (experiment) => apiClient().request('session.launch', experiment, program)
  const isDraftAlready = isCurrent && !useDraft().isViewing
  await useMaelstromDraft()(isDraftAlready ? undefined : requested)
  notices.notify(t('processes.needsProgram'))
  return null
}

async function prepareAdapter(requested: Experiment, isCurrent: boolean): Promise<RequestLaunch | null> {
  if (isCurrent) return (experiment) => apiClient().request('session.launchSystem', experiment)
  const notices = useNotices()
  const { isWebEdition } = useSettings()
  await useShowDraft()({ experiment: requested, rejected: {} })
  notices.notify(t(isWebEdition ? 'start.needsApp' : 'system.reviewFirst'))
  return null
}
