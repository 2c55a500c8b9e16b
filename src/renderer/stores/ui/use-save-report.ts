import { exportFile } from '../../../contract/export-formats.ts'
import type { FileContent } from '../../../contract/api.ts'
import type { ReportDraft } from '../../../core/report/draft.ts'
import { apiClient } from '../../api/api-client.ts'
import { printReport } from '../../kit/files/download.ts'
import { useSettings } from './settings.ts'
import { useSaveFile } from './use-save-file.ts'

export const draftFormats = { docx: 'Word', pdf: 'PDF', html: 'HTML', md: 'Markdown' } as const
export type DraftFormat = keyof typeof draftFormats

/** Returns the function that saves a report, and resolves like that of `useSaveFile`. A browser makes a PDF only in its print dialog. */
export function useSaveReport(): (draft: ReportDraft, format: DraftFormat) => Promise<boolean> {
  const settings = useSettings()
  const saveFile = useSaveFile()
  return async (draft, format) => {
    if (format === 'docx') return saveFile(await wordFileOf(draft))
    if (format !== 'pdf') return saveFile(textFileOf(draft, format))
    const html = textFileOf(draft, 'html')
    if (settings.isDesktopApp) return saveFile(await apiClient().request('window.pdf', html))
    printReport(html)
    return true
  }
}

function textFileOf(draft: ReportDraft, format: 'html' | 'md'): FileContent {
  return exportFile(format, `${draft.name}.${format}`, draft[format])
}

async function wordFileOf({ name, html, editable }: ReportDraft): Promise<FileContent> {
  const [{ wordFile }, { drawingPictures }] = await Promise.all([
    import('../../kit/word/word-file.ts'),
    import('../../kit/word/drawing-pictures.ts'),
  ])
  const drawings = editable.sections.flatMap(({ blocks }) =>
    blocks.flatMap((block) => (block.kind === 'drawing' ? block.html : [])),
  )
  return exportFile('docx', `${name}.docx`, await wordFile(editable, await drawingPictures(drawings, html)))
}
