import { studentSetting } from '../../../contract/api.ts'
import { apiClient } from '../../api/api-client.ts'
import { readFileContent, type ChosenFile } from '../../kit/files/file-dialog.ts'
import { t } from '../../kit/text/text.ts'
import { useLabs } from '../library/labs.ts'
import { useNotices } from '../ui/notices.ts'
import { useSettings } from '../ui/settings.ts'

/** Returns a function that restores course progress from a backup. */
export function useRestoreProgress(): (file: ChosenFile) => Promise<void> {
  const labs = useLabs()
  const notices = useNotices()
  const settings = useSettings()
  return async (file) => {
    const { student, restored, kept } = await apiClient().request(
      'labs.importProgress',
      await readFileContent(file),
    )
    if (student !== '') await settings.setPreference(studentSetting, student)
    await labs.load()
    notices.notify(t('storage.progressRestored', { restored: restored.length, kept: kept.length }))
  }
}
