import { useNotices } from '../ui/notices.ts'
import { useRuns } from './runs.ts'
import { useSettings } from '../ui/settings.ts'
import { useSaveFile, useSavePdf } from '../ui/use-save-file.ts'

export const exportFormats = ['file', 'html', 'pdf', 'md', 'json', 'csv', 'series', 'edn'] as const
export type ExportFormat = (typeof exportFormats)[number]

/** Returns a function that exports a run in the given format. */
export function useRunExport(): (id: string, format: ExportFormat) => Promise<void> {
  const runs = useRuns()
  const saveFile = useSaveFile()
  const savePdf = useSavePdf()
  const settings = useSettings()
  const notices = useNotices()

  return async (id, format) => {
    try {
      if (format === 'file') await saveFile(await runs.file(id))
      else if (format === 'pdf') await savePdf(await runs.report(id, 'html', settings.language))
      else await saveFile(await runs.reportFile(id, format, settings.language))
    } catch (error) {
      notices.showError(error)
    }
  }
}
