import { expect, test } from 'vitest'
import { readEdn } from '../../../../../src/tools/histories/core/history/formats/edn-reader.ts'
import { nestingMax } from '../../../../../src/core/history/nesting.ts'
import { HistoryParseError } from '../../../../../src/tools/histories/core/history/history-problem.ts'
import { formatParseError } from './read.ts'

const parseForms = (text: string) => readEdn({ text, line: 1, column: 1 })

function parseError(text: string): string {
  try {
    return JSON.stringify(parseForms(text))
  } catch (error) {
    if (!(error instanceof HistoryParseError)) throw error
    return formatParseError(error.problem)
  }
}

test.each([
  ['nil true false', [null, true, false]],
  ['1 -2 +3 4N 0 -0', [1, -2, 3, 4, 0, 0]],
  ['1.5 -2e3 1.25M 0x1F', [1.5, -2000, 1.25, 31]],
  ['1/2 ##NaN ##Inf ##-Inf', ['1/2', '##NaN', '##Inf', '##-Inf']],
  ['9007199254740992 9007199254740993N', ['9007199254740992', '9007199254740993']],
  [':a :b/c x.y/z +', ['a', 'b/c', 'x.y/z', '+']],
  ['"a\\n\\"b\\"\\u00e9\nc" "a string that is longer"', ['a\n"b"é\nc', 'a string that is longer']],
  ['\\a \\newline \\u0041 \\{ \\( \\;', ['a', '\n', 'A', '{', '(', ';']],
  ['[1, (2 3) #{4}]', [[1, [2, 3], [4]]]],
  ['{:f :read, "g" {1 2} [3 nil] 4}', [{ f: 'read', g: { 1: 2 }, '[3,null]': 4 }]],
  ['#inst "2020-01-01" #uuid "u" #jepsen.history.Op{:a 1} #a/b [1]', ['2020-01-01', 'u', { a: 1 }, [1]]],
  ['1 ; two 2\n3 #_ 4 #_[5 6] #_ #_ 7 8 9', [1, 3, 9]],
  ['[1 #_2] ^:meta [3] ^{:a 1} x', [[1], [3], 'x']],
  ['#:ns{:a 1} #object[foo.Bar 0x12 "x"]', [{ a: 1 }, ['foo.Bar', 18, 'x']]],
])('the EDN reader parses %s', (text, values) => {
  expect(parseForms(text)).toEqual(values)
})

test('a __proto__ key becomes an own property and does not set the prototype', () => {
  const [map] = parseForms('{"__proto__" {:a 1}}')
  expect(Object.keys(map as object)).toEqual(['__proto__'])
  expect((map as { a?: number }).a).toBeUndefined()
})

test.each([
  ['[1 2', '1:5 the end of the text, expected a closing ]'],
  ['[1\n {:a (}]', '2:7 a }, expected a closing )'],
  ['{:a 1 :a 2}', '1:6 the key "a" twice, expected distinct keys'],
  ['{:a}', '1:2 the key "a" without a value, expected a value'],
  ['"abc', '1:1 an unterminated string, expected a closing "'],
  ['"\\q"', '1:3 the escape \\q, expected an EDN escape'],
  ['\\nonsense', '1:2 the character \\nonsense, expected an EDN character'],
  ['12ab', '1:1 "12ab", expected a number'],
  [')', '1:1 a ), expected a value'],
  ['[#_]', '1:2 nothing after "#_", expected a value'],
  ['#', '1:1 a lone #, expected a tag, a set or a discarded form'],
])('the EDN reader rejects %s with the position', (text, message) => {
  expect(parseError(text)).toBe(message)
})

test.each(['[', '{:a ', '#{', '#_ ', '#tag ', '^', '(', '{[1] '])(
  '%s nested ten thousand times is rejected without a stack overflow',
  (opening) => {
    expect(parseError(opening.repeat(10_000))).toContain(`more than ${nestingMax} levels of nesting`)
  },
)
