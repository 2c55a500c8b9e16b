<script setup lang="ts">
import { DropdownMenuItem } from 'reka-ui'
import { computed } from 'vue'
import { exportFile } from '../../../../contract/export-formats.ts'
import { understandingNotes } from '../../core/history/provisional.ts'
import { emptyReport } from '../../core/history/reading-report.ts'
import { ednHistory } from '../../../../core/report/edn-history.ts'
import { historyReport } from '../../core/report/history-report.ts'
import type { OpenedHistory } from '../../contract/history.ts'
import { currentLanguage, t } from '../../../../renderer/kit/text/text.ts'
import { useAnalysis } from '../stores/analysis.ts'
import MenuButton from '../../../../renderer/kit/MenuButton.vue'
import { useSaveFile } from '../../../../renderer/stores/ui/use-save-file.ts'

/** The menu that exports the verdicts or the history. */
const analysis = useAnalysis()
const saveFile = useSaveFile()
const historyFormats = ['html', 'md', 'json', 'edn'] as const
type HistoryFormat = (typeof historyFormats)[number]

/** Operations omitted from the timeline would be missing from the export. */
const isComplete = computed(() => analysis.operations.length === analysis.opened?.operationCount)

function canExport(format: HistoryFormat): boolean {
  return format === 'edn' ? isComplete.value : analysis.verdicts !== null
}

function contentOf(format: HistoryFormat, opened: OpenedHistory): string {
  const { operations, model, verdicts } = analysis
  const { name, clock, order, operationCount } = opened
  if (format === 'edn') {
    const history = { operations, clock, order, initial: null, model: opened.model }
    return [...ednHistory(history)].join('')
  }
  const metadata = { name, format: opened.format, model: model?.id ?? null, operationCount, clock }
  const reading = opened.reading ?? emptyReport
  const notes = [...reading.notes, ...understandingNotes(reading)]
  const { checks, level, initial } = analysis.checkOptions
  const options = { ...analysis.choices, checks, level, initial }
  return historyReport(
    {
      ...metadata,
      options,
      notes,
      operations,
      verdicts: verdicts ?? [],
    },
    format,
    currentLanguage.value,
  )
}

function exportAs(format: HistoryFormat): void {
  const { opened } = analysis
  if (opened === null) return
  const baseName = opened.name.replace(/\.[^.]*$/, '')
  const name = format === 'edn' ? `${baseName}.edn` : `${baseName}-verdicts.${format}`
  void saveFile(exportFile(format, name, contentOf(format, opened)))
}
</script>

<template>
  <MenuButton
    class="narrow"
    icon="save"
    :text="t('runs.export')"
    :disabled="analysis.operations.length === 0"
  >
    <DropdownMenuItem
      v-for="format in historyFormats"
      :key="format"
      class="menu-item"
      :disabled="!canExport(format)"
      :title="
        canExport(format)
          ? undefined
          : t(format === 'edn' ? 'analysis.tooLongToExport' : 'analysis.noVerdictYet')
      "
      @select="exportAs(format)"
    >
      {{ t(`format.${format}`) }}
    </DropdownMenuItem>
  </MenuButton>
</template>
