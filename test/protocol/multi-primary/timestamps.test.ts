import { expect, test } from 'vitest'
import { stampText } from '../../../src/core/model/crdt/lww-register.ts'
import { explain } from '../../../src/core/protocol/multi-primary/explain.ts'
import { paraphrase } from '../../../src/core/protocol/multi-primary/paraphrase.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { createScript } from './script.ts'

const plain = (text: string): string => text.replaceAll('\u00a0', ' ')

test.each([
  ['last-writer-wins', 'physical', /timestamp 5 313 000\.?$/],
  ['last-writer-wins', 'lamport', /timestamp 1\.?$/],
  ['version-vectors', 'physical', /^(?!.*timestamp)/],
])(
  'with %s and a %s clock, a write and its message state the timestamp that decides',
  (resolution, clock, expected) => {
    const script = createScript(2, 'register', { config: { resolution, clock } })
    script.request('n1', { f: 'write', key: 'x', value: 7 }, 5_313_000)
    const { message } = script.cluster.inFlight({ from: 'n1', to: 'n2' })[0]!
    for (const text of [explain(script.notes('updated')[0]!, 'n1'), paraphrase(message)])
      expect(plain(formatText(text!, 'en'))).toMatch(expected)
  },
)

test('a hybrid timestamp with a logical part is a pair', () => {
  expect(plain(stampText({ time: 300_500_166, tick: 1, actor: 'n2', counter: 1 }))).toBe('(300 500 166, 1)')
})
