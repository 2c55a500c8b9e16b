import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { fuzzProperty, parsers } from './fuzz-property.ts'
import { readText } from './read.ts'
import { breadth } from '../../../../soak.ts'

describe('the reader either parses its input or rejects it with a position', () => {
  test.each(parsers)('for mutated %s histories', async (parser) => {
    await fc.assert(fuzzProperty(parser), { numRuns: breadth(900, 3_000) })
  })

  test('for arbitrary text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 300 }), (text) => {
        const result = readText(text)
        expect('history' in result || result.line >= 1).toBe(true)
      }),
      { numRuns: breadth(600, 2_000) },
    )
  })
})

test('a history with a hundred thousand processes parses', () => {
  const lines = Array.from({ length: 100_000 }, (_, i) => `{"process":${i},"type":"invoke","f":"read"}`)
  const result = readText(lines.join('\n'))
  expect('history' in result && result.history.operations.length).toBe(100_000)
})
