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

/** Only the user's own click starts a program or an adapter, so an experiment from a link or lab is shown instead. */
export async function prepareLaunch(
  requested: Experiment,
  isCurrent: boolean,
): Promise<RequestLaunch | null> {
  const notices = useNotices()
  const { isWebEdition } = useSettings()
  if (requested.protocol === 'maelstrom') {
    const { program } = useMaelstromProgram()
    if (isWebEdition) notices.showError(t('start.needsApp'))
    else if (isCurrent && program.bin !== '')
      return (experiment) => apiClient().request('session.launch', experiment, program)
    else {
      await useMaelstromDraft()(isCurrent && !useDraft().isViewing ? undefined : requested)
      notices.notify(t('processes.needsProgram'))
    }
    return null
  }
  if (requested.protocol !== systemProtocol)
    return (experiment) => apiClient().request('session.start', experiment)
  if (isCurrent) return (experiment) => apiClient().request('session.launchSystem', experiment)
  await useShowDraft()({ experiment: requested, rejected: {} })
  notices.notify(t(isWebEdition ? 'start.needsApp' : 'system.reviewFirst'))
  return null
}
