import { nextTick } from 'vue'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { clockFaultWarning } from '../../../core/experiment/clock-migration.ts'
import { ineffectiveSettings } from '../../../core/experiment/validation/ineffective-settings.ts'
import { systemProtocol } from '../../../core/protocol/external/system-manifest.ts'
import { apiClient } from '../../api/api-client.ts'
import { readTextFile, type ChosenFile } from '../../kit/file-dialog.ts'
import { jsonOutline } from '../../kit/json-outline.ts'
import { localize, t } from '../../kit/text.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useShowDraft } from './use-show-draft.ts'

/** Returns a function that shows an experiment file in Set up. It rejects an invalid file, and then changes nothing. */
export function useOpenExperiment(): (file: ChosenFile) => Promise<void> {
  const navigation = useNavigation()
  const notices = useNotices()
  const showDraft = useShowDraft()

  async function show(name: string, text: string): Promise<void> {
    const experiment = await apiClient().request('experiments.parse', text)
    // A lab holds the draft until its screen is gone.
    navigation.go({ view: 'workbench' })
    await nextTick()
    await showDraft({ experiment, rejected: {} }, experiment.code === undefined ? undefined : 'code')
    const warnings = [clockFaultWarning(experiment) ?? [], ineffectiveSettings(experiment)].flat()
    notices.notify(
      warnings.length === 0
        ? t('editor.opened', { name })
        : warnings.map((warning) => localize(warning)).join('; '),
    )
  }

  return async (file) => {
    const text = await readTextFile(file, fileBytesMax.experiment)
    const outline = jsonOutline(text)
    if (outline.get('protocol') !== systemProtocol || outline.has('system')) return show(file.name, text)
    // The host would ask the adapter for the defaults, and an adapter runs outside the sandbox.
    notices.offer(t('editor.needsAdapter', { name: file.name }), {
      label: t('editor.loadAdapter'),
      run: () => void show(file.name, text).catch(notices.showError),
    })
  }
}
