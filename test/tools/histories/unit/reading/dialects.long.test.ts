import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Json } from '../../../../../src/core/base/json.ts'
import { checkRecordedHistory } from '../../../../../src/core/check/history/check-history.ts'
import { findModel } from '../../../../../src/tools/histories/core/check/history/model-choice.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../src/core/history/recorded-history.ts'
import { collectionHistory } from '../../../../../src/tools/histories/core/report/collection-history.ts'
import { ednHistory } from '../../../../../src/core/report/edn-history.ts'
import { readHistory } from '../../../../../src/tools/histories/host/history-file.ts'
import { coarseHistories, isLinearizable, specifications } from '../../../../unit/check/coarse-history.ts'
import { sampled } from '../../../../unit/sample.ts'

type Writer = (history: RecordedHistory) => string | Uint8Array

interface Dialect {
  readonly header: string
  readonly delimiter: string
  readonly newline: string
  readonly time: (us: number) => string
  readonly value: (value: Json) => string
}

const defaultDialect: Dialect = {
  header: 'process,f,key,value,output,call_us,return_us,outcome',
  delimiter: ',',
  newline: '\n',
  time: String,
  value: (value) => (value === null ? '' : JSON.stringify(value)),
}

function csv(changes: Partial<Dialect>): (history: RecordedHistory) => string {
  const { header, delimiter, newline, time, value } = { ...defaultDialect, ...changes }
  const cell = (text: string): string =>
    text.includes(delimiter) || text.includes('"') ? `"${text.replaceAll('"', '""')}"` : text
  const row = (entry: RecordedOperation): string[] => [
    ...[entry.process, entry.f, (entry.key as string | null) ?? '', value(entry.input), value(entry.output)],
    ...[time(entry.call), entry.return === Infinity ? '' : time(entry.return), entry.outcome],
  ]
  return ({ operations }) =>
    [
      header.replaceAll(',', delimiter),
      ...operations.map((entry) => row(entry).map(cell).join(delimiter)),
      '',
    ].join(newline)
}

/** Returns the events in time order, preserving each process's order. */
function events({ operations }: RecordedHistory): object[] {
  return operations
    .flatMap(({ process, f, key, input, output, call, return: end, outcome }) => [
      { process, type: 'invoke', f, key, value: input, time: call * 1000 },
      ...(end === Infinity
        ? []
        : [{ process, type: outcome, f, key, value: output ?? input, time: end * 1000 }]),
    ])
    .sort((a, b) => a.time - b.time)
}

const pythonLiteral = (value: Json): string =>
  JSON.stringify(value)
    .replaceAll('null', 'None')
    .replace('true', 'True')
    .replace('false', 'False')
    .replaceAll('"', "'")

const writers: { readonly [name: string]: Writer } = {
  CSV: csv({}),
  'CSV with semicolons, decimal commas and a title': csv({
    header: 'Run 7\r\n,,\r\nClient,Operation,Object,Input,Result,Start (s),End (s),Status',
    delimiter: ';',
    newline: '\r\n;;;;;;;\r\n',
    time: (us) => String(us / 1e6).replace('.', ','),
  }),
  'tabs, carriage returns and Python literals': csv({ delimiter: '\t', newline: '\r', value: pythonLiteral }),
  'CSV with Unix nanosecond timestamps that differ by 1 ns': csv({
    header: defaultDialect.header.replaceAll('_us', '_ns'),
    time: (us) => String(1766650000000000000n + BigInt(us / 1000)),
  }),
  'ISO 8601 in two time zones': csv({
    time: (us) =>
      `2025-12-25T${us % 2000 === 0 ? '18' : '20'}:00:00.${String(us / 1000).padStart(9, '0')}${us % 2000 === 0 ? 'Z' : '+02:00'}`,
  }),
  'UTF-16': (history) => Buffer.from(`\ufeff${csv({})(history)}`, 'utf16le'),
  'big-endian UTF-16': (history) => Buffer.from(`\ufeff${csv({})(history)}`, 'utf16le').swap16(),
  'JSON Lines': (history) =>
    events(history)
      .map((entry) => JSON.stringify(entry))
      .join('\n'),
  'JSON with comments': (history) =>
    `\ufeff/* "[ */ [\n${events(history)
      .map((entry) => `${JSON.stringify(entry, null, 1).replace('{', '{ // }')},`)
      .join('\n')}\n]`,
  'exported EDN': (history) => [...ednHistory(history)].join(''),
  'exported EDN of a history without a clock': (history) =>
    [...ednHistory({ ...history, clock: 'index' })].join(''),
  'exported history/1': (history) => [...collectionHistory(history)].join(''),
}

async function answerOf(content: string | Uint8Array, model: string): Promise<string> {
  const chunks = (async function* () {
    yield Buffer.from(content)
  })()
  const { history } = await readHistory([{ name: 'file', bytesTotal: null, chunks: () => chunks }], {
    format: 'auto',
    keyed: 'auto',
    lenient: false,
    order: 'auto',
    map: {},
  })
  const withKnownInitial = { ...history, isInitialGuessed: false }
  return checkRecordedHistory(withKnownInitial, findModel(model)!, { checks: ['linearizable'] })[0]!.answer
}

test.each(Object.entries(writers))(
  'a history written as %s gets the brute-force verdict',
  async (name, write) => {
    // EDN cannot express a cas that returned false.
    const models = ['kv', 'set', 'queue', ...(name.includes('EDN') ? [] : ['cas-register' as const])] as const
    for (const model of models)
      await fc.assert(
        fc.property(coarseHistories(specifications[model]), async (history) => {
          expect(await answerOf(write(history), model)).toBe(
            isLinearizable(specifications[model], history) ? 'ok' : 'illegal',
          )
        }),
        { numRuns: sampled(200) },
      )
  },
)
