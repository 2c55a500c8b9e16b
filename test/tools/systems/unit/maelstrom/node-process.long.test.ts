import { EventEmitter } from 'node:events'
import { PassThrough, Writable } from 'node:stream'
import { expect, test } from 'vitest'
import { NodeProcess } from '../../../../../src/tools/systems/drivers/node-process.ts'

test('lines written in one event-loop turn reach the process in order and in one write', async () => {
  const writes: string[] = []
  const stdin = new Writable({
    write(chunk, _, done) {
      writes.push(String(chunk))
      done()
    },
  })
  const pipes = { stdin, stdout: new PassThrough(), stderr: new PassThrough() }
  const child = Object.assign(new EventEmitter(), pipes)
  const node = new NodeProcess(child as never, NaN, 'tag', { onStderr() {}, onExit() {} })
  for (const turn of [['a\n', 'b\n', 'c\n'], ['d\n']]) {
    for (const line of turn) node.write(line)
    await Promise.resolve()
  }
  expect(writes).toEqual(['a\nb\nc\n', 'd\n'])
})
