import '../catalogue.ts'
import type { Page } from '@playwright/test'
import { corePath } from '../../src/core/lab/course.ts'
import { isScored, pointsOf, roundedPoints, scoreText } from '../../src/core/lab/grading/score.ts'
import { formatText } from '../../src/core/text/format.ts'
import { languages } from '../../src/core/text/language.ts'
import { parseLab } from '../../src/host/labs/files/lab-file.ts'
import { readLab, readLabs } from '../../src/host/labs/labs.ts'
import { isSoak } from '../soak.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { LabPlayer } from './lab-player.ts'
import { isIncidentStep } from '../../src/core/lab/incident/incident.ts'

const tag = '@soak'

async function expectFullPoints(app: Page, player: LabPlayer): Promise<void> {
  const { lab, language } = player
  await player.open()
  for (const [position, step] of lab.steps.entries()) {
    await test.step(step.id, () => player.answer(step))
    // A note says that the explanation is locked, or lacks its figures.
    if (step.kind === 'explanation')
      await expect(app.getByTestId('lab-panel').locator('p.note')).toHaveCount(0)
    await player.photograph(step)
    if (position < lab.steps.length - 1) await player.next(step)
  }
  const sum = (isPending: boolean): number =>
    lab.steps
      .filter(isScored)
      .reduce((total, step) => total + ((step.kind === 'free-text') === isPending ? pointsOf(step) : 0), 0)
  const [points, pointsPending] = [roundedPoints(sum(false)), sum(true)]
  await expect(app.getByTestId('lab-points')).toHaveText(
    formatText(scoreText({ points, pointsPending, pointsMax: points + pointsPending }), language),
  )
}

// Reading the labs takes time, also in a run that leaves these tests out.
const labs = isSoak ? readLabs((problem) => expect(problem).toBeUndefined()) : []

// test/desktop/on-call.long.spec.ts plays the incidents.
for (const lab of labs.filter(({ steps }) => !steps.some(isIncidentStep))) {
  // A test of a solution costs many seeds. programming.long.spec.ts plays one lab that is all programming.
  if (lab.steps.every(({ kind }) => ['story', 'prediction', 'programming', 'explanation'].includes(kind)))
    continue
  const isCore = corePath.some((id) => id === lab.id)
  for (const language of isCore ? languages : (['en'] as const))
    test(
      `The right answers to ${lab.id} (${isCore ? 'core path, ' : ''}${language}) earn full points on the screen`,
      { tag },
      ({ app, dataFolder }) => expectFullPoints(app, new LabPlayer(app, dataFolder, lab, language)),
    )
}

test(
  'A teacher’s lab with a duplicate, a restart, a number and several right options earns full points',
  { tag },
  async ({ app, dataFolder }) => {
    const text = { en: 'Text' }
    const steps = [
      {
        kind: 'puzzle',
        id: 'twice',
        title: text,
        text,
        why: text,
        experiment: { protocol: 'paxos', nodes: 3, workload: { clients: 1 } },
        requests: { A: { client: 'c1', node: 'n1', operation: { f: 'propose', key: 'd1', value: 'A' } } },
        opening: ['request A'],
        budget: { duplicate: 1, crash: 1, restart: 1 },
        goal: [{ kind: 'noted', note: 'role', where: { leads: true }, label: text }],
        solution: ['crash n2', 'restart n2', 'duplicate n1>n2 Prepare', 'deliver n2>n1 Promise'],
      },
      { kind: 'number', id: 'majority', question: { en: 'What is a majority of 5?' }, correct: 3 },
      {
        kind: 'question',
        id: 'odd',
        question: { en: 'Which numbers are odd?' },
        options: [
          { id: 'three', text: { en: '3' } },
          { id: 'four', text: { en: '4' }, why: text },
          { id: 'five', text: { en: '5' } },
        ],
        correct: ['three', 'five'],
      },
    ]
    const texts = { title: text, belief: text, summary: text, keep: text }
    const content = JSON.stringify({ format: 3, id: 'own', minutes: 5, ...texts, steps })
    await request(app, 'labs.openFile', { name: 'lab.json', mediaType: '', encoding: 'utf8', content })
    const lab = parseLab(content, { presets: [], folder: null })
    await expectFullPoints(app, new LabPlayer(app, dataFolder, lab, 'en'))
  },
)

test('A lab that is opened by a link shows the comparison of its first step', async ({ app, dataFolder }) => {
  await new LabPlayer(app, dataFolder, readLab('resources/labs/design-a-store/lab.json'), 'en').open()
  await expect(app.getByTestId('compared-row').first()).toContainText(/\d/)
})
