import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it, test } from 'vitest'
import type { RecordedOperation } from '../../../../../src/core/history/recorded-history.ts'
import { findModel } from '../../../../../src/tools/histories/core/check/history/model-choice.ts'
import { checkRecordedHistory } from '../../../../../src/core/check/history/check-history.ts'
import { ednHistory, ednHistoryProblem } from '../../../../../src/core/report/edn-history.ts'
import {
  conformanceFiles,
  conformanceFolder,
} from '../../../../unit/check/conformance/conformance-history.ts'
import { parseHistory } from './read.ts'

for (const folder of ['linearizability', 'synthetic', 'txn', 'workloads']) {
  const files = conformanceFiles(folder)
  if (files.length === 0) continue
  describe(`every history in ${folder} parses completely and round-trips through EDN`, () => {
    it.each(files)('%s', (file) => {
      const text = textOf(file)
      const [first, ...lines] = text.trimEnd().split('\n')
      const { kind, model } = JSON.parse(first!) as { kind: string; model: string }
      const { history } = parseHistory(text)
      expect(history.model).toBe(model)
      const operationCount = history.operations.length
      expect(operationCount).toBe(
        kind === 'workload' ? lines.filter((line) => line.includes('"invoke"')).length : lines.length,
      )
      if (ednHistoryProblem(history) !== null) return
      const reparsed = parseHistory([...ednHistory(history)].join(''), {
        keyed: hasKeys(history.operations) ? 'yes' : 'no',
      })
      const [before, after] = [history, reparsed.history].map(({ operations }) =>
        operations.map(ednEquivalent),
      )
      // Comparing strings is a thousand times faster; the list comparison only provides a readable diff.
      if (before!.join('\n') !== after!.join('\n')) expect(after).toEqual(before)
    })
  })
}

const etcdFiles = conformanceFiles('linearizability').filter((file) => file.includes('porcupine-etcd'))
test.skipIf(etcdFiles.length === 0)(
  'an etcd log generated from each Porcupine history gets the original verdict',
  () => {
    for (const file of etcdFiles) {
      const text = textOf(file)
      const { expect: expected } = JSON.parse(text.split('\n')[0]!) as { expect: boolean }
      const log = [...ednHistory(parseHistory(text).history)].map(
        (line) =>
          `INFO  jepsen.util - ${line.replace(/.*:type (\S+), :process (\d+), :f (\S+), :value (.*)\}\n/, '$2\t$1\t$3\t$4')}`,
      )
      const { history } = parseHistory(log.join('\n'), { format: 'porcupine' })
      const [verdict] = checkRecordedHistory(history, findModel('register')!, { checks: ['linearizable'] })
      expect(`${file}: ${verdict!.answer}`).toBe(`${file}: ${expected ? 'ok' : 'illegal'}`)
    }
  },
)

function textOf(file: string): string {
  const bytes = readFileSync(`${conformanceFolder}/${file}`)
  return (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8')
}

function hasKeys(operations: readonly RecordedOperation[]): boolean {
  return operations.some(({ key }) => key !== null)
}

/**
 * Reduces an operation to the part that EDN preserves: a cas mismatch becomes a failure, and an unrecorded result
 * becomes indeterminate.
 */
function ednEquivalent({ f, key, input, output, outcome, outputKnown }: RecordedOperation): string {
  if (f === 'cas' && output === false) return JSON.stringify([f, key, input, 'fail', null])
  const isLost = outcome === 'ok' && !outputKnown && f !== 'write'
  return JSON.stringify([
    f,
    key,
    input,
    isLost ? 'info' : outcome,
    outcome === 'ok' && !isLost ? (output ?? null) : null,
  ])
}
