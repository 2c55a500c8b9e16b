import { describe, expect, it } from 'vitest'
import { historyModels } from '../../../../../../src/tools/histories/core/check/history/history-models.ts'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../../../../src/core/check/history/check-history.ts'
import { conformanceFiles } from '../../../../../unit/check/conformance/conformance-history.ts'
import { recordedConformance } from './recorded-conformance.ts'

for (const folder of ['linearizability', 'synthetic']) {
  const files = conformanceFiles(folder)
  if (files.length === 0) continue
  describe(`checking a recorded history from ${folder} returns the known verdict, with a counterexample if illegal`, () => {
    it.each(files)('%s', (file) => {
      const { header, history } = recordedConformance(file)
      const model = historyModels.find((candidate) => candidate.id === header.model)!
      expect(findUnsupportedOperation(history, model)).toBeNull()
      const [verdict] = checkRecordedHistory(history, model, { checks: ['linearizable'] })
      expect(verdict?.answer).toBe(header.expect === true ? 'ok' : 'illegal')
      if (verdict?.answer === 'illegal') expect(verdict.witness.operations.length).toBeGreaterThan(0)
    })
  })
}
