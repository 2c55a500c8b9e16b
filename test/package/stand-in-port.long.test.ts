import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { portOf } from './stand-in/line.ts'
import { scaledTimeout } from '../patience.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

test('the stand-in drops a message to a process whose disconnection it has not yet seen', async () => {
  const closed = join(scratchFolder(), 'closed')
  const script = `process.disconnect(); process.on('exit', () => fs.writeFileSync(process.argv[1], ''))`
  const child = spawn(process.execPath, ['-e', script, closed], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  // Block the event loop, so that it cannot report the closed channel.
  const deadline = Date.now() + scaledTimeout(30_000)
  while (!existsSync(closed)) if (Date.now() > deadline) throw new Error('The process did not disconnect')
  expect(child.connected).toBe(true)

  portOf(child).postMessage('late')

  expect(await once(child, 'exit')).toEqual([0, null])
})
