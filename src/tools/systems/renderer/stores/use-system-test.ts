import { textFor } from '../../../../core/text/catalogue-text.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { correctionRequest } from '../../../../renderer/stores/experiment/draft-problems.ts'
import { useEditor } from '../../../../renderer/stores/run/editor.ts'
import { named } from '../../../../renderer/stores/run/simulation.ts'
import { useStageView } from '../../../../renderer/stores/run/stage-views.ts'
import { useNavigation } from '../../../../renderer/stores/ui/navigation.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'

/** Returns the action that tests the chosen adapter's system. The host plays each round on the workbench. */
export function useSystemTest(): () => Promise<void> {
  const editor = useEditor()
  const stage = useStageView()
  const navigation = useNavigation()
  const notices = useNotices()

  const showSummary = (): void => navigation.go({ view: 'workbench' }, 'summary')

  return async () => {
    const experiment = named(editor.experiment)
    const invalid = Object.keys(editor.rejected)
    if (invalid.length > 0) return notices.showError(correctionRequest(editor.experiment, invalid))
    editor.closeRun()
    stage.show('cluster')
    await notices.attempt(async () => {
      const outcome = await apiClient().request('system.test', experiment)
      if (outcome === null) return
      const { answer, reason, tested, untested } = outcome
      const sentences = [
        textFor(`episode.notice.${answer}`, { reason: reason ?? '', tested }),
        ...(answer === 'ok' ? untested : []),
      ]
      const text = sentences.map((sentence) => localize(sentence, { shortTimes: true })).join(' ')
      notices.offer(text, { label: t('episode.notice.show'), run: showSummary })
    })
  }
}
