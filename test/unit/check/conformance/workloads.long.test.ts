import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import { findModel } from '../../../../src/tools/histories/core/check/history/model-choice.ts'
import { parseHistory } from '../../../tools/histories/unit/reading/read.ts'
import { conformanceFiles, conformanceFolder } from './conformance-history.ts'

/**
 * Jepsen accepts this counter history although it has no read. Without a read, nothing shows that the increments
 * persisted.
 */
const neverRead = 'workloads/ellecli-counter.jsonl'

const files = conformanceFiles('workloads')
if (files.length > 0)
  describe('the workload checkers match the known verdicts', () => {
    it.each(files)('%s', (file) => {
      const { history } = parseHistory(readFileSync(`${conformanceFolder}/${file}`, 'utf8'))
      const header = readFileSync(`${conformanceFolder}/${file}`, 'utf8').split('\n', 1)[0]!
      const { expect: expected } = JSON.parse(header) as { expect: boolean }
      const answers = checkRecordedHistory(history, findModel(history.model!)!).map(({ answer }) => answer)
      if (file === neverRead) return expect(answers).toEqual(['ok', 'unknown'])
      expect(answers.every((answer) => answer === 'ok')).toBe(expected)
      expect(answers.includes('illegal')).toBe(!expected)
    })
  })
