import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { FileContent } from '../../../src/contract/api.ts'
import { findRevision, firstRelease, secondRelease } from '../../../src/core/lab/revision.ts'
import type { Submission, SubmissionGrade } from '../../../src/core/lab/grading/submission.ts'
import { classCsv } from '../../../src/core/report/class-csv.ts'
import { earlierRevisions } from '../../../src/host/labs/files/lab-revisions.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { findLab, readLabs } from '../../../src/host/labs/labs.ts'
import { faultline } from '../../bundle.ts'
import { isSoak } from '../../soak.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { releasedFixtures } from '../../unit/released-files.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'
import { startServer } from '../server-process.ts'

const fixture = (...names: string[]): string => readFileSync(join(releasedFixtures, ...names), 'utf8')
const asFile = (content: string): FileContent => ({ name: 'file', mediaType: '', encoding: 'utf8', content })
const earlierRemark = expect.arrayContaining([{ key: 'lab.hand-in.earlier-revision', values: {} }]) as unknown

test.runIf(isSoak)(
  'work of the first release passes for learner and teacher, until the learner starts over',
  async () => {
    const data = releasedCopy(firstRelease, 'data')
    const original = readFileSync(join(data, 'labs.json'), 'utf8')
    const { ask } = await startServer(data)
    const labs = [...readLabs((problem) => expect.fail(problem)), ...earlierRevisions(scratchFolder())]
    const id = 'two-phase-commit-blocks'
    expect(await ask('labs.check', id, 'block', '20261225-101055-982d3f')).toMatchObject({ passed: true })
    expect(readFileSync(join(data, 'labs.json.format-1'), 'utf8')).toBe(original)
    const file = await ask<FileContent>('labs.submit', id, 'student')
    expect(await ask('labs.grade', file)).toMatchObject({ passed: true, remarks: earlierRemark })

    // The second release submitted the same run under its own revision.
    const handed = JSON.parse(file.content) as Submission
    const { hash } = findRevision(labs, handed.lab.id, secondRelease)!
    const grade = await ask<SubmissionGrade>(
      'labs.grade',
      asFile(JSON.stringify({ ...handed, lab: { id, hash } })),
    )
    expect(grade.steps.find(({ step }) => step === 'block')).toMatchObject({ passed: true })

    await ask('labs.reset', id)
    expect(await ask('labs.open', id)).toMatchObject({ hash: findLab(labs, id).hash })
  },
)

test.runIf(isSoak)(
  'a teacher’s stricter check spares earlier submissions, and a learner finishes the revision that they began',
  async () => {
    const { ask } = await startServer(releasedCopy(secondRelease, 'data'))
    await ask('labs.answer', 'four-nodes', 'how-many', 'one')
    // Only its wording changes, so the learner sees the corrected lab.
    const file = JSON.parse(fixture(secondRelease, 'labs/four-nodes/lab.json')) as object
    await ask('labs.openFile', asFile(JSON.stringify({ ...file, minutes: 77 })))
    expect(await ask('labs.open', 'four-nodes')).toMatchObject({ minutes: 77 })
    const harder = fixture(secondRelease, 'labs/four-nodes/lab.json').replace('"min": 2000', '"min": 900000')
    await ask('labs.openFile', asFile(harder))
    const handed = fixture(secondRelease, 'hand-ins/four-nodes.handin')
    expect(await ask('labs.grade', asFile(handed))).toMatchObject({
      passed: true,
      remarks: expect.arrayContaining([{ key: 'lab.hand-in.older-lab', values: {} }]) as unknown,
    })
    expect(await ask('labs.open', 'four-nodes')).toMatchObject((JSON.parse(handed) as Submission).lab)
  },
)

test('the CSV columns of work for release 0.3.0 keep the step numbers of that release', async () => {
  const hashes = (JSON.parse(fixture('001e295a', 'revisions.json')) as { labs: Record<string, string> }).labs
  const submission = JSON.parse(fixture('001e295a', 'hand-ins/leader-dies.handin')) as Submission
  const labs = [...readLabs((problem) => expect.fail(problem)), ...earlierRevisions(scratchFolder())]
  const headerFor = async (hash: string): Promise<string> => {
    const empty = { ...submission, lab: { id: 'fourth-node', hash }, answers: {}, runs: {} }
    const grades = [await gradeSubmission('file', JSON.stringify(empty), labs)]
    return classCsv({ grades, refused: [] }, labs, 'en').split('\n')[0]!
  }
  expect(await headerFor(hashes['fourth-node']!)).toMatch(/step 4 \(five\).*step 5 \(half\)/)
  expect(await headerFor(findLab(labs, 'fourth-node').hash)).toContain('step 4 (half)')
})

test('in the CSV, a partly pending step has its earned points, and its pending ones in the last column', async () => {
  const labs = releasedCopy('79d9bcb0', 'labs')
  const labFile = join(labs, 'own-puzzle/lab.json')
  writeFileSync(labFile, readFileSync(labFile, 'utf8').replace('"max": 4000', '"max": 3999'))
  vi.stubEnv('FAULTLINE_DATA', scratchFolder())
  onTestFinished(() => void vi.unstubAllEnvs())
  const submission = join(releasedFixtures, '79d9bcb0/hand-ins/own-puzzle.handin')
  const { out } = await faultline('labs', 'grade', submission, '--labs', labs, '--csv')
  const [row] = parse(out, { bom: true, columns: true })
  const [name, pending] = Object.entries(row).at(-1)!
  expect([name, pending]).toEqual([expect.stringMatching(/step 5.*, points pending$/), '1'])
  expect(row[name.replace(/ pending$/, '')]).toBe('3')
})

test('a lab that is copied into the data folder is listed without a restart', async () => {
  const data = scratchFolder()
  const { ask } = await startServer(data)
  cpSync(join(releasedFixtures, secondRelease, 'labs'), join(data, 'labs'), { recursive: true })
  expect(await ask('labs.list')).toContainEqual(expect.objectContaining({ id: 'four-nodes' }))
})

test.runIf(isSoak)('progress of release 0.2.0 is submitted with the points that it had then', async () => {
  const { ask } = await startServer(releasedCopy('28ac5f2d', 'data'))
  const released = await ask<SubmissionGrade>(
    'labs.grade',
    asFile(fixture('28ac5f2d', 'hand-ins/leader-dies.handin')),
  )
  const file = await ask<FileContent>('labs.submit', 'leader-dies', 'student')
  // A prediction, an estimate and an experiment of 3 points.
  expect(released.steps.find(({ step }) => step === 'crash')).toMatchObject({ points: 3 })
  expect(await ask('labs.grade', file)).toMatchObject({ points: released.points, pointsMax: 5 })
})

test('submissions for the labs of release 0.2.0 are worth its 289 points outside code and free text', async () => {
  const hashes = (JSON.parse(fixture('28ac5f2d', 'revisions.json')) as { labs: Record<string, string> }).labs
  const submission = JSON.parse(fixture('28ac5f2d', 'hand-ins/leader-dies.handin')) as Submission
  const labs = [...readLabs((problem) => expect.fail(problem)), ...earlierRevisions(scratchFolder())]
  let total = 0
  for (const [id, hash] of Object.entries(hashes)) {
    const empty = { ...submission, lab: { id, hash }, answers: {}, runs: {} }
    for (const { kind, pointsMax } of (await gradeSubmission(id, JSON.stringify(empty), labs)).steps)
      if (kind !== 'programming' && kind !== 'free-text') total += pointsMax
  }
  expect(total).toBe(289)
})

test.runIf(isSoak)(
  'a student of release 0.3.0 keeps the 17 points for a question that the teacher has since replaced',
  async () => {
    const release = releasedCopy('001e295a')
    const labFile = join(release, 'data/labs/own-figures/lab.json')
    const replaced = readFileSync(labFile, 'utf8')
      .replace('a majority of five', 'a majority of three')
      .replace('"Two." }, "why": { "en": "Two groups of two need not overlap." } }', '"Two." } }')
      .replace('"Three." } }', '"Three." }, "why": { "en": "Two suffice." } }')
      .replace('"correct": "three"', '"correct": "two"')
    writeFileSync(labFile, replaced)
    const submission = JSON.parse(fixture('001e295a', 'hand-ins/own-figures.handin')) as Submission
    const path = join(release, 'only-three.handin')
    const answers = { ...submission.answers, quorum: { first: 'three', last: 'three' } }
    const attempts = { ...submission.attempts, quorum: { count: 1, passedAt: 1 } }
    writeFileSync(path, JSON.stringify({ ...submission, answers, attempts }))
    vi.stubEnv('FAULTLINE_DATA', join(release, 'data'))
    onTestFinished(() => void vi.unstubAllEnvs())
    const grade = async (...flags: string[]) => {
      const { code, out } = await faultline('labs', 'grade', path, '--json', ...flags)
      return { code, points: (JSON.parse(out) as { grades: [SubmissionGrade] }).grades[0].points }
    }
    expect(await grade()).toEqual({ code: 0, points: 17 })
    expect(await grade('--regrade')).toEqual({ code: 2, points: 15 })
  },
)

test('a lab without work is in its current revision, and refuses a step that only an earlier one has', async () => {
  const { ask } = await startServer(scratchFolder())
  const { id, hash } = findLab(
    readLabs((problem) => expect.fail(problem)),
    'one-machine-more',
  )
  await expect(ask('labs.answer', id, 'hand-over', 'both')).rejects.toThrow('has no step')
  expect(await ask('labs.open', id)).toMatchObject({ hash })
})
