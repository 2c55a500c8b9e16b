import { expect, test } from 'vitest'
import { invocationOf } from '../../../src/main/invocation.ts'

test.each([
  ['--no-sandbox', { kind: 'window', dataFolder: null, files: [] }],
  ['a.faultline', { kind: 'window', dataFolder: null, files: ['a.faultline'] }],
  ['--data run a.faultline', { kind: 'window', dataFolder: 'run', files: ['a.faultline'] }],
  ['a.faultline --data=other', { kind: 'window', dataFolder: 'other', files: ['a.faultline'] }],
  ['--data', { kind: 'command', args: ['serve', '--data'] }],
  ['--system redis.ts', { kind: 'window', dataFolder: null, adapter: 'redis.ts', files: [] }],
  ['run --system redis.ts', { kind: 'command', args: ['run', '--system', 'redis.ts'] }],
  ['--version', { kind: 'command', args: ['--version'] }],
  ['--no-sandbox report a.faultline', { kind: 'command', args: ['report', 'a.faultline'] }],
  ['--data other labs', { kind: 'command', args: ['--data', 'other', 'labs'] }],
])('The arguments %s mean the same in a package and in a checkout', (line, expected) => {
  expect(invocationOf(['faultline', ...line.split(' ')], true)).toEqual(expected)
  expect(invocationOf(['electron', '--no-sandbox', 'app', ...line.split(' ')], false)).toEqual(expected)
})
