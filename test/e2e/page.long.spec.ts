import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import { createFingerprint } from '../../src/core/trace/fingerprint.ts'
import { pagePolicy } from '../../src/contract/page-policy.ts'
import { breadth, isSoak, widerInSoak } from '../soak.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { axeViolations } from './axe.ts'
import { servePage } from './page-server.ts'
import { presets } from './preset-link.ts'
import { cliOutput } from './recorded-file.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test('The web edition has the content security policy of the app, and the licences of what it bundles', async ({
  app,
}) => {
  const policy = await app.locator('meta[http-equiv=Content-Security-Policy]').getAttribute('content')
  // frame-ancestors works only as an HTTP header.
  const expectedRules = pagePolicy()
    .split('; ')
    .filter((rule) => !rule.startsWith('frame-ancestors'))
  expect(policy!.split('; ')).toEqual(expectedRules)

  const textOf = (name: string): Promise<string> =>
    app.evaluate(async (url) => (await fetch(url)).text(), name)
  const notices = await textOf('licenses.md')
  for (const name of ['pinia', 'cytoscape', 'sucrase', 'quickjs-emscripten-core', 'typescript'])
    expect(notices).toContain(`\n## ${name} `)
  expect(notices).toMatch(/## @sqlite\.org\/sqlite-wasm [^#]*Apache License/)
  expect(await textOf('fonts-licence.txt')).toContain('SIL OPEN FONT LICENSE')
})

test('A browser without the newest methods is told so, in place of a blank page', async ({ app }) => {
  await app.addInitScript(() => {
    for (const { prototype } of [Map, WeakMap])
      for (const name of ['getOrInsert', 'getOrInsertComputed']) Reflect.deleteProperty(prototype, name)
    for (const name of ['toBase64', 'toHex']) Reflect.deleteProperty(Uint8Array.prototype, name)
    Reflect.deleteProperty(Uint8Array, 'fromBase64')
    Reflect.deleteProperty(RegExp, 'escape')
  })
  await app.reload()
  const features = 'Map.getOrInsert, Uint8Array.fromBase64'
  await expect(app.locator('#app')).toHaveText(t('browser.unsupported', { features }))
})

test(
  'The web edition simulates a demonstration, without its rule and then with it',
  { tag: '@soak' },
  async ({ app }) => {
    await app.getByRole('button', { name: t('question.rules') }).click()
    await app.locator('[data-demonstration="paxos/prepare-first"]').click()
    const heading = app.getByTestId('demonstration')
    for (const outcome of ['harmed', 'prevented']) {
      for (const step of [1, 2]) {
        await expect(heading).toContainText(`Step ${step} of 2`)
        await request(app, 'session.setSpeed', 1)
        await heading.getByRole('button', { name: t('demonstration.next') }).click()
      }
      await expect(heading).toHaveAttribute('data-outcome', outcome)
      await heading.getByRole('button').click()
    }
    await expect(app.getByText('Only run A violated a guarantee.')).toBeVisible()
  },
)

/** Simulates the experiment in this process and returns its fingerprint. */
function fingerprintInNode(experiment: Experiment): string {
  const fingerprint = createFingerprint()
  const setup = { ...runSetup(experiment), fingerprinted: false }
  const simulation = new Simulation(setup, (event) => fingerprint.observe(event))
  while (simulation.step());
  return fingerprint.digest()
}

test('Every protocol has the same fingerprint in the browser as in Node', widerInSoak, async ({ app }) => {
  test.slow(isSoak)
  const simulable = presets.filter(({ experiment }) => experiment.driver !== 'external')
  const onePerProtocol = new Map(simulable.map((preset) => [preset.experiment.protocol, preset])).values()
  for (const { id, experiment } of isSoak ? simulable : onePerProtocol) {
    const durationSeconds = Math.min(experiment.durationSeconds, breadth(2, 5))
    const simulated = { ...experiment, driver: 'simulated', durationSeconds } as const
    const run = await request(app, 'runs.simulate', simulated, null)
    expect((await request(app, 'runs.open', run)).fingerprint, id).toBe(fingerprintInNode(simulated))
  }
})

test('After the first visit the web edition loads offline, with its runs, manual and type checker', async ({
  browser,
}) => {
  const server = await servePage()
  const context = await browser.newContext({ serviceWorkers: 'allow' })
  const first = await context.newPage()
  await first.goto(`${server.address}#preset=leader-dies`)
  await first.evaluate(() => caches.open('of another page').then(() => null))
  await new Workbench(first).runToEnd()
  await expect
    .poll(() => first.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state))
    .toBe('activated')
  expect(await first.evaluate(() => caches.keys())).toContain('of another page')
  await server.close()
  await new Workbench(first).open('app.labs')
  await expect(first.getByRole('heading', { name: t('app.labs'), exact: true })).toBeVisible()
  await first.close()

  const later = await context.newPage()
  await later.goto(server.address)
  const bench = new Workbench(later)
  await bench.open('app.runs')
  await expect(later.locator('tr[data-run]')).toHaveCount(1)
  await later.goto(`${server.address}#lab=leader-dies`)
  await expect(later.locator('[data-step=story]')).toBeVisible()
  await later.goto(`${server.address}#manual=readme`)
  const pictures = later.getByRole('article').getByRole('img')
  await expect(pictures).toHaveCount(5)
  for (const picture of await pictures.all()) await expect(picture).not.toHaveJSProperty('naturalWidth', 0)
  await bench.open('app.start')
  await bench.choose('start.own', 'code.write')
  await expect(later.getByTestId('type-status')).toHaveText(t('code.typesOk'))
  await context.close()
})

test(
  'The Course screen warns that storage may be erased, and restores and saves progress',
  { tag: '@soak' },
  async ({ app }) => {
    const labs = {
      'leader-dies': { passed: ['how-long'], answers: { 'how-long': { first: 5, last: 5 } }, runs: {} },
    }
    const backup = {
      kind: 'faultline-progress',
      format: 1,
      student: 'student-1',
      progress: { labs, revisions: {} },
    }
    const bench = new Workbench(app)
    await bench.open('app.labs')
    await expect(app.getByRole('note')).toHaveText(t('storage.notPersistent'))
    const chooser = app.waitForEvent('filechooser')
    await bench.button('storage.restoreProgress').click()
    const file = {
      name: 'saved.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(backup)),
    }
    await (await chooser).setFiles(file)
    await expect(app.getByRole('list', { name: t('app.notices') })).toContainText(
      t('storage.progressRestored', { restored: 1, kept: 0 }),
    )
    const saved = app.waitForEvent('download')
    await bench.button('storage.saveProgress').click()
    expect(JSON.parse(readFileSync(await (await saved).path(), 'utf8'))).toEqual({ ...backup, format: 3 })
  },
)

test(
  'A run completes although the first request for its worker script is aborted',
  { tag: '@soak' },
  async ({ browser }) => {
    const server = await servePage()
    const context = await browser.newContext({ serviceWorkers: 'block' })
    let requests = 0
    await context.route('**/library.worker.js', (route) =>
      requests++ === 0 ? route.abort() : route.continue(),
    )
    const page = await context.newPage()
    await page.goto(`${server.address}#preset=leader-dies`)
    await new Workbench(page).runToEnd()
    expect(requests).toBe(2)
    await context.close()
    await server.close()
  },
)

test(
  'The start view, a run, its summary and Timeline fit a phone screen',
  { tag: '@soak' },
  async ({ app }) => {
    await app.setViewportSize({ width: 390, height: 844 })
    const bench = new Workbench(app)
    const checkLayout = async (view: string): Promise<void> => {
      const overflow = await app.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      )
      expect(overflow, view).toBe(0)
      expect(await axeViolations(app), view).toEqual([])
    }
    await checkLayout('start')
    await bench.runPreset('leader-dies')
    await bench.leaderId()
    await checkLayout('the run')
    await bench.runToEnd()
    await checkLayout('the summary')
    await bench.openTab('timeline')
    await expect(app.getByTestId('window')).toHaveAttribute('aria-busy', 'false')
    await checkLayout('Timeline')
  },
)

test(
  'A live run recorded by the CLI opens in the web edition, and its nodes can be inspected',
  { tag: '@soak' },
  async ({ app, dataFolder }) => {
    const file = join(dataFolder, 'live.faultline')
    await cliOutput(['run', 'leader-dies', '--duration', '1', '--out', file])
    const bench = new Workbench(app)
    await bench.open('app.runs')
    const chooser = app.waitForEvent('filechooser')
    await bench.button('runs.import').click()
    await (await chooser).setFiles(file)
    await app.locator('tr[data-run]').getByRole('button').first().click()
    await app.getByRole('radio', { name: t('stage.cluster') }).click()
    await bench.chooseFromNodeMenu('n1', 'faults.inspect')
    await expect(bench.inspector).toContainText('Commit index')
  },
)

for (const problem of ['full', 'cleared'] as const) {
  test(
    `A run can still be exported when the browser cannot store it (storage ${problem})`,
    { tag: problem === 'cleared' ? '@soak' : [] },
    async ({ app }) => {
      const bench = new Workbench(app)
      // A sandbox stores no draft. After any write Chromium caches the free space, and would miss the new quota.
      await bench.button('start.simulatedSandbox').click()
      await app.getByRole('combobox', { name: t('bench.speed') }).selectOption('1')
      await bench.leaderId()
      const browser = await app.context().newCDPSession(app)
      const { origin } = new URL(app.url())
      if (problem === 'full') await browser.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
      else {
        // Clearing would abort a registration that is still under way, which logs an error.
        await app.evaluate(async () => (await navigator.serviceWorker.ready).scope)
        await browser.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
      }
      // The notice comes with the first write that fails, and may be gone before the saved run is open.
      await Promise.all([
        expect(app.getByRole('list', { name: t('app.notices') })).toContainText(t(`storage.${problem}`)),
        bench.finish(),
      ])
      await bench.open('app.runs')
      await app.locator('tr[data-run]').getByRole('checkbox').check()
      await app.getByRole('button', { name: t('runs.export') }).click()
      const saved = app.waitForEvent('download')
      await app.getByRole('menuitem', { name: t('format.file') }).click()
      expect((await saved).suggestedFilename()).toMatch(/\.faultline$/)
    },
  )
}

test('The library lists the runs of two tabs', { tag: '@soak' }, async ({ app }) => {
  const bench = new Workbench(app)
  await bench.recordShortRun('from the first')
  const other = await app.context().newPage()
  await other.goto(new URL('/', app.url()).href)
  const second = new Workbench(other)
  await second.recordShortRun('from the second')
  await bench.open('app.runs')
  await expect(app.locator('tr[data-run]')).toHaveCount(2)
  await other.close()
})

test('The web edition hands out a teacher’s copy of several megabytes, and shows the handout’s picture without running its script', async ({
  app,
}) => {
  const bench = new Workbench(app)
  app.on('dialog', () => expect.soft('a script has run').toBe(''))
  async function open(text: string): Promise<void> {
    await bench.open('app.labs')
    const chooser = app.waitForEvent('filechooser')
    await bench.button('labs.openFile').click()
    await (await chooser).setFiles({ name: 'sheet.faultlab', mimeType: '', buffer: Buffer.from(text) })
  }
  const names = ['a.svg', 'b.svg', 'c.svg', 'd.svg']
  const question = { en: names.map((name) => `![A square](${name})`).join(' ') }
  const lab = {
    format: 11,
    id: 'sheet',
    title: { en: 'Sheet' },
    steps: [{ kind: 'number', id: 'n', question, correct: 4 }],
  }
  const picture =
    '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" onload="alert(1)"><script>alert(2)</script></svg>'
  const files = names.map((name) => ({ name, base64: btoa(picture.padEnd(900_000)) }))
  await open(JSON.stringify({ kind: 'faultline-lab', format: 1, lab, files, versions: [] }))
  await bench.button('handout.button').click()
  const saved = app.waitForEvent('download')
  await bench.button('handout.save').click()
  const handout = readFileSync(await (await saved).path(), 'utf8')
  await app.keyboard.press('Escape')
  await open(handout)
  await expect(bench.button('labs.homework.save')).toBeVisible()
  await expect(app.getByRole('img', { name: 'A square' }).last()).toHaveJSProperty('naturalWidth', 9)
})

test('The web edition makes a task of a run, tries it, and hands it out', async ({ app }) => {
  const bench = new Workbench(app)
  const faults = [{ kind: 'crash', target: 'leader', atMs: 1_000 }]
  const file = {
    name: 'Run',
    protocol: 'raft',
    nodes: 3,
    durationSeconds: 3,
    workload: { ratePerSecond: 2 },
    faults,
  }
  const experiment = await request(app, 'experiments.parse', JSON.stringify({ ...file, driver: 'simulated' }))
  const id = await request(app, 'runs.simulate', experiment, null)
  await app.evaluate((hash) => void (location.hash = hash), `#run=${id}`)
  await expect(bench.phase).toHaveAttribute('data-bench-run', id)
  await bench.choose('runs.export', 'myLabs.add')
  await app.getByTestId('step-form').locator('textarea').first().fill('Cause an election.')
  await app.getByLabel(t('labEditor.perStudent')).click()
  await bench.button('labEditor.allGoals').click()
  await app.locator('[data-goal=leaderChanges]').getByRole('checkbox').click()
  await expect(app.getByTestId('trial')).toHaveAttribute('data-state', 'yes')
  await bench.button('handout.button').click()
  const saved = app.waitForEvent('download')
  await bench.button('handout.save').click()
  const handout = readFileSync(await (await saved).path(), 'utf8')
  expect(handout).toMatch(/Cause an election.*leaderChanges/)
  expect(handout).not.toMatch(/solution/)
})
