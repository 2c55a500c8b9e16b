/** Work for the labs of release 0.8.0, in which Finish could supply a heal. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { forStudent } from '../../../src/host/labs/for-student.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { findRevision } from '../../../src/core/lab/revision.ts'
import { isScored, pointsOf } from '../../../src/core/lab/grading/score.ts'
import { createHost } from '../../../src/host/host.ts'
import { earlierRevisions } from '../../../src/host/labs/files/lab-revisions.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { findLab, readLabs, stepOf } from '../../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { submissionText } from './small-lab.ts'

const release = 'b299d919'
const emptyData = temporaryFolder()
const labs = [...readLabs((problem) => expect.fail(problem)), ...earlierRevisions(emptyData.path)]
emptyData.remove()

const releasedLab = (id: string): Lab => findRevision(labs, id, release)!
const pointsBySteps = ({ steps }: Lab): [string, number][] =>
  steps.filter(isScored).map((step) => [step.id, pointsOf(step)])

test.each([release, 'ad745586'])(
  'a lab that was begun in %s, and has changed since, keeps its points and the passed step',
  async (begunIn) => {
    const begun = readdirSync(`resources/lab-revisions/${begunIn}/labs`).map((id) =>
      findRevision(labs, id, begunIn)!,
    )
    const workIn = ({ steps }: Lab) => {
      const { id } = steps.find(isScored)!
      return { passed: [id], answers: { [id]: { first: 'a', last: 'a' } }, runs: {} }
    }
    const dataFolder = scratchFolder()
    const progress = {
      format: 3,
      labs: Object.fromEntries(begun.map((lab) => [lab.id, workIn(lab)])),
      revisions: Object.fromEntries(begun.map(({ id, hash }) => [id, hash])),
    }
    writeFileSync(join(dataFolder, 'labs.json'), JSON.stringify(progress))
    const host = await createHost({ dataFolder, shell: 'browser' })
    onTestFinished(() => host.close())
    for (const lab of begun)
      expect(pointsBySteps(await host.api['labs.open'](lab.id)), lab.id).toEqual(pointsBySteps(lab))
    const listed = await host.api['labs.list']()
    for (const lab of begun)
      expect(listed.find(({ id }) => id === lab.id)!.progress).toMatchObject(workIn(lab))
  },
)

test.each([
  ['last-writer-wins', 'lww'],
  ['redundancy', 'wipe'],
])('%s: a submission that leaves its heal to Finish passes only for that release', async (id, stepId) => {
  const current = forStudent(findLab(labs, id), 'Ada')
  const solutions = solutionsOf(readFileSync(`resources/labs/${id}/lab.json`, 'utf8'), current)
  const solution = solutions.get(stepId)!.solution!
  const gradeFor = async (lab: Lab) => {
    const { seed, workload } = stepOf(forStudent(lab, 'Ada'), stepId, ['experiment']).experiment
    const { experiment } = simulateAttempt({
      ...solution,
      experiment: { ...solution.experiment, seed, workload },
      faults: solution.faults.map((fault) => ({ ...fault, untilMs: null })),
    })
    const run = {
      id: 'run',
      appVersion: '0.8.0',
      protocolVersion: '9',
      fingerprint: '0',
      experiment,
      file: null,
    }
    const { steps } = await gradeSubmission(id, submissionText(lab, { runs: { [stepId]: run } }), labs)
    return steps.find(({ step }) => step === stepId)
  }
  expect(await gradeFor(releasedLab(id))).toMatchObject({ passed: true, points: 3 })
  expect(await gradeFor(current)).toMatchObject({ passed: false })
})
