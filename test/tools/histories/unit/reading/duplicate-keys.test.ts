import { expect, test } from 'vitest'
import { parseErrorOf, operationLines } from './read.ts'

const operation = (rest: string) => `{"process":0,"f":"write","call":0,"return":1,${rest}}\n`

test.each([
  ['a field', '"value":1,"value":2', /^1:56 the key "value" twice/],
  ['a key inside a value', '"value":{"a":1,"a" :2}', /^1:61 the key "a" twice/],
  ['a key with an escaped spelling', '"value":{"a":1,"\\u0061":2}', /the key "a" twice/],
])('%s that occurs twice in a JSON record is rejected with its position', (_, rest, expected) => {
  expect(parseErrorOf(operation(rest))).toMatch(expected)
})

test('equal keys in different objects and colons inside strings are not duplicates', () => {
  expect(operationLines(operation('"value":[{"a":"\\":"},{"a":{"a":1}}]'))).toHaveLength(1)
})
