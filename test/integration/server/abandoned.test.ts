import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { test } from 'vitest'
import { openDataFolder } from '../../../src/host/data-folder.ts'
import { cliProgram, serverProgram } from '../../bundle.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

/** What starts the lab for people: `npm start`, and the command `serve`. */
const launchers = {
  'npm start': (...parameters: string[]) => [
    '--input-type=module',
    '--eval',
    `import { runOwn } from ${JSON.stringify(new URL('../../../build/bootstrap/tool.mjs', import.meta.url))}
    await runOwn(${JSON.stringify([...serverProgram, ...parameters])})`,
  ],
  serve: (...parameters: string[]) => [...cliProgram, 'serve', ...parameters],
}

test.each(Object.entries(launchers))(
  'a lab whose %s is killed ends by itself, and gives port and data folder back',
  async (_, parameters) => {
    const folder = scratchFolder()
    const launcher = spawn(process.execPath, parameters('--data', folder))
    const closed = once(launcher, 'close')
    const [line] = (await once(launcher.stdout, 'data')) as [Buffer]
    launcher.kill('SIGKILL')
    // The lab writes to the same pipe: it is closed when both are gone.
    await closed
    openDataFolder(folder).release()
    const port = createServer().listen(Number(/:(\d+)/.exec(String(line))![1]), '127.0.0.1')
    await once(port, 'listening')
    port.close()
  },
)
