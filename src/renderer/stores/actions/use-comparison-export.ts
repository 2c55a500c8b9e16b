import { campaignFormats, type ComparisonFormat } from '../../../contract/campaign.ts'
import type { FileContent } from '../../../contract/api.ts'
import { apiClient } from '../../api/api-client.ts'
import { fileName } from '../../kit/file-name.ts'
import { currentLanguage, t } from '../../kit/text.ts'
import { useCampaigns } from '../library/campaigns.ts'
import { useComparison } from '../run/comparison.ts'
import { useNotices } from '../ui/notices.ts'
import { useSaveFile, useSavePdf } from '../ui/use-save-file.ts'

const reportFormats = ['html', 'pdf', 'md'] as const
export const comparisonExports = [...reportFormats, ...campaignFormats] as const
export type ComparisonExport = (typeof comparisonExports)[number]

export interface ComparisonExporter {
  readonly labelOf: (format: ComparisonExport) => string
  /** Why the comparison cannot be exported in that format now; null if it can. */
  readonly disabledReason: (format: ComparisonExport) => string | null
  /** Errors are shown as notices. */
  readonly save: (format: ComparisonExport) => Promise<void>
}

function isReport(format: ComparisonExport): format is (typeof reportFormats)[number] {
  return reportFormats.some((one) => one === format)
}

/** Exports the two runs that Compare shows, or else the latest campaign. */
export function useComparisonExport(): ComparisonExporter {
  const campaigns = useCampaigns()
  const saveFile = useSaveFile()
  const savePdf = useSavePdf()
  const comparison = useComparison()
  const notices = useNotices()

  async function report(format: ComparisonFormat): Promise<FileContent> {
    const { pairReport } = comparison
    if (pairReport === null) return apiClient().request('campaigns.report', format, currentLanguage.value)
    const { renderComparisonReport } = await import('../../../core/report/comparison/comparison-report.ts')
    return {
      name: fileName(pairReport.title, `comparison.${format}`),
      mediaType: format === 'html' ? 'text/html' : 'text/markdown',
      encoding: 'utf8',
      content: renderComparisonReport(pairReport, format, currentLanguage.value),
    }
  }

  async function save(format: ComparisonExport): Promise<void> {
    if (!isReport(format)) await saveFile(await apiClient().request('campaigns.export', format))
    else if (format === 'pdf') await savePdf(await report('html'))
    else await saveFile(await report(format))
  }

  return {
    labelOf: (format) => t(isReport(format) ? `format.${format}` : `campaign.export-${format}`),
    disabledReason(format) {
      if (comparison.pairReport !== null) return isReport(format) ? null : t('campaign.whyPair')
      if (campaigns.state === null) return t('campaign.whyNone')
      return campaigns.state.isRunning ? t('campaign.whyRunning') : null
    },
    save: (format) => save(format).catch(notices.showError),
  }
}
