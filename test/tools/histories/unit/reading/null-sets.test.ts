import { expect, test } from 'vitest'
import { checkLog } from './check-log.ts'

/** One operation after another, as Maelstrom records them. */
function historyOf(...operations: (readonly [f: string, value: string])[]): string {
  return operations
    .flatMap(([f, value]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${f === 'read' ? 'nil' : value}}`,
      `{:process 0, :type :ok, :f :${f}, :value ${value}}`,
    ])
    .join('\n')
}

test.each([
  ['broadcast', 'set-full'],
  ['add', 'set-full'],
  ['add', 'set'],
])('with the update %s and the model %s, a read of nil is one of the empty set', async (f, model) => {
  const before = historyOf(['read', 'nil'], [f, '0'], ['read', '[0]'])
  const after = historyOf([f, '0'], ['read', '[0]'], ['read', 'nil'])
  expect((await checkLog(before, { model })).answer).toBe('ok')
  expect((await checkLog(after, { model })).answer).toBe('illegal')
})
