import { useDeadlines } from './deadlines.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useRuns } from './runs.ts'
import { useSettings } from '../ui/settings.ts'
import { useSaveFile } from '../ui/use-save-file.ts'

export const exportFormats = ['report', 'file', 'json', 'csv', 'series', 'edn'] as const
export type ExportFormat = (typeof exportFormats)[number]

/** Returns a function that exports a run in the given format. A report opens its dialog. */
export function useRunExport(): (id: string, format: ExportFormat) => Promise<void> {
  const runs = useRuns()
  const saveFile = useSaveFile()
  const deadlines = useDeadlines()
  const navigation = useNavigation()
  const settings = useSettings()
  const notices = useNotices()

  return async (id, format) => {
    const [deadlineMs] = deadlines.parameter(id)
    try {
      if (format === 'file') await saveFile(await runs.file(id))
      else if (format === 'report')
        navigation.report = { run: id, ...(deadlineMs !== undefined && { deadlineMs }) }
      else await saveFile(await runs.reportFile(id, format, settings.language))
    } catch (error) {
      notices.showError(error)
    }
  }
}
