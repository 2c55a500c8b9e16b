import { exportFile } from '../../../../contract/export-formats.ts'
import { entriesOf, mappingJson, mappingOf, type Mapping } from '../../core/history/mapping/mapping.ts'
import { withOpenQuestion } from '../../core/history/open-question.ts'
import type { ReadingReport } from '../../core/history/reading-report.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import { useSaveFile } from '../../../../renderer/stores/ui/use-save-file.ts'

/** Saves the whole reading as `check --save-mapping` does, with the edits that have not been applied yet. */
export function saveMapping(
  reading: ReadingReport,
  verdicts: readonly Verdict[],
  edited: Mapping = {},
): void {
  const saveFile = useSaveFile()
  const whole = withOpenQuestion(reading.mapping ?? {}, verdicts)
  const content = mappingJson({
    ...whole,
    ...edited,
    ...mappingOf([...entriesOf(whole), ...entriesOf(edited)]),
  })
  void saveFile(exportFile('json', 'mapping.json', content))
}
