import { chmodSync, existsSync, globSync, linkSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from './desktop.fixture.ts'
import { sampleFile } from './sample-files.ts'

test('With 2,000 runs and a broken lab, the app names the lab and starts a cluster', async ({
  program,
  home,
  openWindow,
}) => {
  const [runs, lab] = [join(program.dataFolder, 'runs'), join(program.dataFolder, 'labs/broken/lab.json')]
  for (const folder of [runs, dirname(lab)]) mkdirSync(folder, { recursive: true })
  writeFileSync(lab, '{ "id": ')
  const run = sampleFile(home, 'run')
  for (let i = 0; i < 2000; i++) linkSync(run, join(runs, `${i}.faultline`))
  program.allowError(/^faultline: skipped: .*broken/)
  const { app, quit } = await openWindow()
  await expect(app.getByText(lab).first()).toBeVisible()
  await app.getByRole('button', { name: 'Start a live Raft cluster' }).first().click()
  await expect(app.locator('[data-node][data-look=leader]').first()).toBeVisible()
  await quit()
  expect(existsSync(join(program.dataFolder, 'window/compile-cache')), 'bytecode in a named folder').toBe(
    false,
  )
})

test('A damaged compile cache is replaced, that of another version is deleted, and a read-only one does no harm', async ({
  program,
  home,
  openWindow,
}) => {
  test.skip(process.platform !== 'linux', 'Elsewhere the default folders are those of the real user.')
  delete program.env.FAULTLINE_DATA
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
})
