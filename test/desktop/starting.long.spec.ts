import {
  chmodSync,
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'
import { sampleFile } from './sample-files.ts'

test('The app fetches no proxy script', async ({ openWindow }) => {
  const requests: unknown[] = []
  const server = createServer((request, response) => {
    requests.push(request.url)
    response.end('function FindProxyForURL() { return "DIRECT" }')
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const { port } = server.address() as AddressInfo
  await (await openWindow(`--proxy-pac-url=http://127.0.0.1:${port}/proxy.pac`)).quit()
  server.close()
  expect(requests).toEqual([])
})

test('With 2,000 runs and a broken lab, the app names the lab and starts a cluster', async ({
  program,
  home,
  openWindow,
}) => {
  const [runs, lab] = [join(program.dataFolder, 'runs'), join(program.dataFolder, 'labs/broken/lab.json')]
  for (const folder of [runs, dirname(lab)]) mkdirSync(folder, { recursive: true })
  writeFileSync(lab, '{ "id": ')
  const run = sampleFile(home, 'run')
  for (let i = 0; i < 2000; i++) copyFileSync(run, join(runs, `${i}.faultline`))
  // The app leaves the cache to this variable.
  delete program.env.NODE_COMPILE_CACHE
  program.allowError(/^faultline: skipped: .*broken/)
  const { app, quit } = await openWindow()
  await expect(app.getByText(lab).first()).toBeVisible()
  await new Workbench(app).startRaftSandbox()
  await expect(app.locator('[data-node][data-look=leader]').first()).toBeVisible()
  await quit()
  expect(existsSync(join(program.dataFolder, 'window/compile-cache')), 'bytecode in a named folder').toBe(
    false,
  )
})

test(
  'A damaged compile cache is replaced, that of another version is deleted, and a read-only one does no harm',
  { tag: '@soak' },
  async ({ program, home, openWindow }) => {
    test.skip(process.platform !== 'linux', 'Elsewhere the default folders are those of the real user.')
    test.skip(process.env.FAULTLINE_DESKTOP?.endsWith('.AppImage') === true, 'An AppImage has no such cache.')
    delete program.env.FAULTLINE_DATA
    delete program.env.NODE_COMPILE_CACHE
    await (await openWindow()).quit()
    const [cache] = globSync(join(home, '.config/*/window/compile-cache')) as [string]
    const entries = (): string[] => globSync(join(cache, '*/*/*'))
    const damage = (): void => entries().forEach((path) => writeFileSync(path, 'damaged'))
    damage()
    mkdirSync(join(cache, 'other-version'))
    await (await openWindow()).quit()
    expect(entries().some((path) => readFileSync(path, 'utf8') !== 'damaged')).toBe(true)
    expect(existsSync(join(cache, 'other-version'))).toBe(false)

    damage()
    const folders = [cache, ...globSync(join(cache, '{*,*/*}'))]
    for (const folder of folders) chmodSync(folder, 0o555)
    await (await openWindow()).quit()
    for (const folder of folders) chmodSync(folder, 0o755)
  },
)
