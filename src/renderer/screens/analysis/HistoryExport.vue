<script setup lang="ts">
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import { isProvisional, provisionalText, understandingNotes } from '../../../core/history/provisional.ts'
import { emptyReport } from '../../../core/history/reading-report.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { ednHistory } from '../../../core/report/edn-history.ts'
import { historyReport } from '../../../core/report/history-report.ts'
import type { OpenedHistory } from '../../../contract/history.ts'
import { currentLanguage, t } from '../../kit/text.ts'
import { useAnalysis } from '../../stores/library/analysis.ts'
import Icon from '../../kit/Icon.vue'
import { useSaveFile } from '../../stores/ui/use-save-file.ts'

/** The menu that exports the verdicts or the history. */
const analysis = useAnalysis()
const saveFile = useSaveFile()
const exportFormats = [
  { format: 'html', mediaType: 'text/html' },
  { format: 'md', mediaType: 'text/markdown' },
  { format: 'json', mediaType: 'application/json' },
  { format: 'edn', mediaType: 'application/edn' },
] as const
type ExportFormat = (typeof exportFormats)[number]

/** Operations omitted from the timeline would be missing from the export. */
const isComplete = computed(() => analysis.operations.length === analysis.opened?.operationCount)

function canExport({ format }: ExportFormat): boolean {
  return format === 'edn' ? isComplete.value : analysis.verdicts !== null
}

function contentOf(format: ExportFormat['format'], opened: OpenedHistory): string {
  const { operations, model, verdicts } = analysis
  const { name, clock, order, operationCount } = opened
  if (format === 'edn') {
    const history = { operations, clock, order, initial: null, model: opened.model }
    return [...ednHistory(history)].join('')
  }
  const metadata = { name, format: opened.format, model: model?.id ?? null, operationCount, clock }
  const reading = opened.reading ?? emptyReport
  const notes = [...reading.notes, ...understandingNotes(reading, verdicts ?? [])]
  const guess = verdicts?.some((verdict) => isProvisional(reading, verdict)) ? provisionalText(reading) : null
  const provisional = guess && problemAt(textFor('logFormat.provisionalLabel'), guess)
  const { checks, level, initial } = analysis.checkOptions
  const options = { ...analysis.choices, checks, level, initial }
  return historyReport(
    {
      ...metadata,
      options,
      ...(provisional && { provisional }),
      notes,
      operations,
      verdicts: verdicts ?? [],
    },
    format,
    currentLanguage.value,
  )
}

function exportAs({ format, mediaType }: ExportFormat): void {
  const { opened } = analysis
  if (opened === null) return
  const baseName = opened.name.replace(/\.[^.]*$/, '')
  const name = format === 'edn' ? `${baseName}.edn` : `${baseName}-verdicts.${format}`
  void saveFile({ name, mediaType, encoding: 'utf8', content: contentOf(format, opened) })
}
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="button narrow" :disabled="analysis.operations.length === 0">
      <Icon name="save" />{{ t('runs.export') }}
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" align="end" :side-offset="4">
        <DropdownMenuItem
          v-for="option in exportFormats"
          :key="option.format"
          class="menu-item"
          :disabled="!canExport(option)"
          :title="
            canExport(option)
              ? undefined
              : t(option.format === 'edn' ? 'analysis.tooLongToExport' : 'analysis.noVerdictYet')
          "
          @select="exportAs(option)"
        >
          {{ t(`format.${option.format}`) }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
