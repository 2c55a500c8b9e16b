/** A program of any release can still answer every step that it was given. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { LabReference } from '../../../src/contract/lab.ts'
import type { LabAnswer, QuestionStep } from '../../../src/core/lab/grading/answers.ts'
import type { Lab, LabStep } from '../../../src/core/lab/lab.ts'
import { answerOf } from '../../../src/core/lab/checks/observation.ts'
import { createHost } from '../../../src/host/host.ts'
import { answeredStep } from '../../../src/host/labs/lab-answers.ts'
import { LabRegistry } from '../../../src/host/labs/lab-registry.ts'
import { stepOf } from '../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { closeAfterTest, scratchFolder } from '../host/scratch-folder.ts'

usePooledThreads()

/** One answer of each shape that the step takes. */
function answersTo(step: LabStep): LabAnswer[] {
  if ('options' in step) return step.options.map(({ id }) => id)
  if (step.kind === 'observation') return [answerOf(step.figures.map(() => 1))]
  if (step.kind === 'free-text') return ['Because.']
  return ['number', 'estimate', 'history'].includes(step.kind) ? [1] : []
}

test('every step of every released revision takes the answers of its shape in a new data folder', () => {
  const folder = scratchFolder()
  const progress = new LabProgressStore(join(folder, 'labs.json'))
  const settings = () => ({ language: 'en', theme: 'system', layout: {} }) as const
  const registry = new LabRegistry(
    folder,
    readPresets((message) => expect.fail(message)),
    settings,
    progress,
  )
  const released = new Map(registry.revisions.map((lab) => [lab.hash, lab]))
  const refused = new Set<string>()
  let answerCount = 0

  function send(lab: Lab, step: QuestionStep): void {
    const reference: LabReference = lab.format <= 2 ? lab.id : { id: lab.id, format: lab.format }
    registry.open(lab.id, 2)
    for (const answer of answersTo(step))
      try {
        answerCount++
        answeredStep(registry, reference, step.id, answer)
      } catch {
        refused.add(`${lab.id} ${lab.earlier?.release} ${step.id}`)
      }
  }

  for (const lab of released.values()) for (const step of lab.steps) send(lab, step as QuestionStep)
  // An observation is answered after its experiment has been passed, in the revision that the program is given today.
  for (const lab of released.values())
    for (const step of lab.steps.filter((one) => one.kind === 'observation')) {
      const given = registry.step({ id: lab.id, format: lab.format }, step.about, ['experiment']).lab
      progress.onChecked(given, step.about, 'run', true)
      send(lab, step)
      progress.reset(given)
    }
  expect([...refused]).toEqual([])
  expect(answerCount).toBeGreaterThan(1_000)
})

test('kinds-of-failure takes the three figures of release 0.8.0 and the two of 0.9.0, but not five', async () => {
  const { api } = closeAfterTest(await createHost({ dataFolder: scratchFolder(), shell: 'browser' }))
  const lab = { id: 'kinds-of-failure', format: 7 }
  const { experiment } = stepOf(await api['labs.open'](lab), 'crash', ['experiment'])
  const faults = [
    ...experiment.faults,
    { kind: 'crash', target: 'leader', atMs: 1500, untilMs: null } as const,
  ]
  const run = await api['runs.carryOut']({ ...experiment, durationSeconds: 4, faults }, null)
  for (const last of ['300; 320; 0.25', '300; 320']) {
    await api['labs.check'](lab, 'crash', run)
    await expect(api['labs.answer'](lab, 'own-run', '1; 2; 3; 4; 5')).rejects.toThrow('expected 2 numbers')
    expect(await api['labs.answer'](lab, 'own-run', last)).toMatchObject({
      passed: ['crash'],
      answers: { 'own-run': { last } },
    })
    expect(await api['files.restorable']()).toEqual([])
    await api['labs.reset'](lab)
  }
})
