import { expect, test } from 'vitest'
import { LastLines } from '../../../../src/tools/systems/drivers/last-lines.ts'

function shown(...lines: string[]): string[] {
  const last = new LastLines(2)
  for (const line of lines)
    if (line === 'RESTART') last.forgetErrors()
    else last.add(line)
  return last.text.split('\n  ').slice(1)
}

const goFrames = ['panic({0x1, 0x2})', '\t/go/panic.go:8', 'log.(*Logger).Panicf(0xc0)', '\t/go/log.go:9']
const javaFrames = [
  '\tat Log.error(Log.java:1)',
  '    at Main.fatal(Main.java:2)',
  '\tat Main.main(Main.java:3)',
]

test.each([
  ['panic: index 9 is out of range', goFrames],
  ['java.io.IOException: no snapshot', javaFrames],
])('the line "%s" is kept before the end of its stack dump', (reason, frames) => {
  expect(shown('started', reason, ...frames)).toEqual([reason, '…', ...frames.slice(-2)])
})

test('harmless errors do not displace the one that comes last', () => {
  const errors = ['error 1', 'error 2', 'error 3', 'FATAL: bad checksum']
  expect(shown(...errors, 'a', 'b')).toEqual(['error 1', '…', 'error 3', 'FATAL: bad checksum', 'a', 'b'])
})

test('an error among the last lines is shown once', () => {
  expect(shown('a', 'b', 'error', 'c')).toEqual(['error', 'c'])
})

test('an error from before a restart is left out', () => {
  expect(shown('error', 'RESTART', 'a', 'b', 'c')).toEqual(['b', 'c'])
})
