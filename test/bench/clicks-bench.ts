/** Time may grow no faster than the job: the window's features, each on a usual input and on ten times that. */
import { copyFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startOfPlay } from '../../src/core/lab/board/saved-play.ts'
import { readReportFile, reportFileText } from '../../src/host/reports/report-file.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { formatPlayState } from '../../src/renderer/stores/library/play-address.ts'
import { handOver } from '../desktop/ordinary-user.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { commandSeconds } from './command-seconds.ts'
import { writeEdnFile } from './edn-file.ts'
import { actionsIn, after, id, notice, type Feature } from './feature-actions.ts'
import { featureBench } from './feature-bench.ts'
import type { Figure } from './figure.ts'
import type { Started } from './fresh-window.ts'

export function clicksBench(report: (figure: Figure) => void): Promise<void> {
  function addRuns(folder: string, runs: string): void {
    for (const name of ['flapping.faultline', 'crash.faultline'])
      copyFileSync(join(folder, name), join(runs, name))
  }
  return featureBench({ writeInputs, addRuns, featuresOf }, report)
}

/** A lab, theory and the manual have no size. */
function featuresOf(app: Started, folder: string, size: number): Feature[] {
  const { page, program } = app
  const { follow, open, press, click, type } = actionsIn(app, folder)
  const bench = new Workbench(page)
  const exported = (key: string) =>
    after(() => bench.button('runs.export').click(), click(page.getByRole('menuitem', { name: t(key) })))
  /** No selector reaches into the preview's frame. */
  const typeQuestion = (text: string) => async () => {
    const act = await type(page.getByLabel(t('reportEditor.question')), text)()
    const isShown = (wanted: string): boolean =>
      document.querySelector('iframe')!.contentDocument!.querySelector('.notes')?.textContent === wanted
    return () => act().then(() => page.waitForFunction(isShown, text, { polling: 20 }))
  }
  /** Repeats the two parts that were added on the usual input, so that only their number grows. */
  async function writeReport(): Promise<void> {
    const [reports, usual] = [join(program.dataFolder, 'reports'), join(folder, '../usual.report')]
    if (!existsSync(usual)) copyFileSync(join(reports, readdirSync(reports)[0]!), usual)
    const report = readReportFile(usual)
    const copies = Array.from({ length: 2 * size }, () => report.parts).flat()
    const parts = copies.map((part, index) => ({ ...part, id: `part${index}` }))
    writeFileSync(join(folder, 'long.report'), reportFileText({ ...report, parts }))
    handOver(folder)
  }
  const round = ['fire n1 election', 'deliver all', 'fire n2 election', 'deliver all']
  const moves = Array.from({ length: 10 * size }, () => round).flat()
  const game = new URLSearchParams({ play: 'raft.three', state: formatPlayState({ ...startOfPlay, moves })! })
  const rate = page.getByLabel(/failures in a year$/).first()
  return [
    ['a saved run opens, with "Why?"', follow('#run=flapping'), id('answer-why')],
    ['its Details', click(page.getByTestId('details')), id('key-figures')],
    ['its Cluster', click(bench.tab('cluster')), `${id('transcript')} li`],
    ['its start', press('Home'), id('on-disk')],
    ['its Timeline', click(bench.tab('timeline')), '[data-card]'],
    ['its events', click(page.getByTestId('event-counter')), id('feed')],
    ['its Experiment', click(bench.tab('experiment')), '[data-bar]'],
    ['its Summary again', click(bench.tab('summary')), id('answer-why')],
    ...['file', 'json', 'csv', 'series', 'edn'].map((format): Feature => [
      `export: ${t(`format.${format}`)}`,
      exported(`format.${format}`),
      notice,
    ]),
    ['export: SVG', exported('format.svg'), notice],
    ['export: PNG', exported('format.png'), notice],
    ['the run is added to a report', exported('addToReport.run'), notice],
    ['two runs are compared', follow('#run=flapping&beside=crash'), id('compared')],
    ['a run with lost writes is imported', open(['lost.faultline']), id('remedies')],
    ['its remedies', click(bench.button('remedy.question')), `${id('remedies')} [aria-expanded=true]`],
    ['a saved table opens', open(['table.campaign']), `${id('fault-cell')} svg`],
    ['its year', click(page.getByLabel(t('year.switch'))), id('year-total')],
    ['a rate is edited', after(() => rate.fill('7'), press('Enter')), id('year-total')],
    ['the table is added to the report', exported('addToReport.comparison'), notice],
    ['a saved study opens', open(['study.campaign']), '.study-figure'],
    [
      'its axis is changed',
      after(
        () => page.getByRole('button', { name: /^X axis/ }).click(),
        click(page.getByRole('menuitemcheckbox', { name: 'Number of nodes' })),
      ),
      '.study-figure[aria-label$="number of nodes"]',
    ],
    ['a report opens', after(writeReport, open(['long.report'])), 'iframe'],
    ['its question is typed', typeQuestion('Why?'), 'iframe'],
    ['its question is changed', typeQuestion('How long?'), 'iframe'],
    ...['docx', 'pdf', 'html', 'md'].map((format): Feature => [
      `it is saved as .${format}`,
      click(page.locator(`[data-format=${format}]`)),
      notice,
    ]),
    ['it is presented', click(bench.button('reportEditor.present')), id('page')],
    ['its next slide', press('ArrowRight'), id('page')],
    ['a board opens', follow(`#${game.toString()}`), `[data-moves="${moves.length}"]`],
    ['a history is checked', open(['history.edn']), `${id('history-answer')}[data-answer=ok]`],
    ['a lab opens', follow('#lab=r-plus-w'), id('lab-panel')],
    [
      'a class is graded',
      open(readdirSync(folder).filter((name) => name.endsWith('.handin'))),
      id('class-grid'),
    ],
    ['a theory page opens', follow('#theory=availability'), '.theory .katex'],
    [
      'its slider is moved',
      after(() => page.getByRole('slider').first().focus(), press('ArrowRight')),
      '.katex',
    ],
    ['the manual opens', follow('#manual=workbench'), '.manual article h1'],
    ['the search opens', press('Control+k'), '[role=dialog] input'],
    ['a word is found', type(page.getByRole('dialog').locator('input'), 'quorum'), '[role=option]'],
  ]
}

function writeInputs(folder: string, size: number): void {
  const durationMs = 20_000 * size
  const late = { atMs: durationMs - 8000, untilMs: durationMs - 4000 }
  const experiments = {
    flapping: {
      faults: Array.from({ length: 4 * size }, (_, index) => ({
        ...{ kind: 'partition', shape: 'isolate', target: 'leader' },
        ...{ atMs: 5000 * index + 1000, untilMs: 5000 * index + 3000 },
      })),
    },
    crash: { faults: [{ kind: 'crash', target: 'leader', ...late }] },
    lost: {
      mutant: 'keeps-log-in-memory',
      workload: { kind: 'set' },
      faults: [{ kind: 'crash', target: 'all', ...late }],
    },
  }
  const command = (line: string): unknown =>
    commandSeconds(
      rootFolder,
      line.split(' ').map((word) => word.replace('@', folder)),
      [0, 2, 3],
    )
  for (const [name, fields] of Object.entries(experiments)) {
    const common = { name, protocol: 'raft', driver: 'simulated', durationSeconds: durationMs / 1000 }
    writeFileSync(join(folder, `${name}.json`), JSON.stringify({ ...common, ...fields }))
    command(`run @/${name}.json -o @/${name}.faultline`)
  }
  command(`campaign leader-dies --each-fault --seeds ${4 * size} -o @/table.campaign`)
  // The larger one has the 120 points that a figure can draw, and few enough lines with either axis.
  const losses = Array.from({ length: 2 * size }, (_, index) => index / 2).join()
  const grid = `--grid nodes=3,5 --grid workload.clients=3,4,5 --grid loss=${losses} --grid durationSeconds=5`
  command(`campaign leader-dies ${grid} --seeds 5 -o @/study.campaign`)
  writeEdnFile(join(folder, 'history.edn'), 10_000 * size)
  const submission = join(rootFolder, 'test/released/25fd7eaf/hand-ins/r-plus-w.handin')
  for (let index = 0; index < 2 * size; index++) copyFileSync(submission, join(folder, `${index}.handin`))
}
