import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { withRequirements } from '../../../src/core/lab/program.ts'
import { progressScore } from '../../../src/core/lab/grading/progress-score.ts'
import { hasSameGrading } from '../../../src/core/lab/revision.ts'
import { submissionFile } from '../../../src/host/labs/grading/submission.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import type { LibraryThread } from '../../../src/host/labs/lab-library.ts'
import { seedExperiment } from '../../seed-experiment.ts'
import { loadProtocolCode, registerSource } from '../code/sources.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { skeleton, writeLab } from './programming-lab.ts'

describe('a programming step in a lab file', () => {
  test.each([
    [{ skeleton: 'absent.ts' }, /steps\[0\]\.skeleton: .*absent\.ts does not exist/],
    [{ skeleton: '../mine.ts' }, /steps\[0\]\.skeleton: .*not a file in the lab's folder/],
    [{ seeds: [5, 4] }, /steps\[0\]\.seeds: 5\.\.4 is not a range of 1 to 1,?000 seeds/],
    [{ seeds: '1..5' }, /steps\[0\]\.seeds: .*not a number of seeds or a range/],
    [{ seeds: 0 }, /steps\[0\]\.seeds: /],
    [{ requirements: { workload: 'kv', consistency: 'eventual' } }, /eventual is not defined for kv/],
    [{ requirements: { workload: 'kv', recoveryMs: null } }, /steps\[0\]\.requirements\.recoveryMs: /],
  ])('%j is rejected with its path', (change, message) => {
    expect(() => readLab(writeLab(change))).toThrow(message)
  })

  test('the hash covers the skeleton, but neither its line endings nor the solution', () => {
    const hashWith = (files: { [name: string]: string }): string => readLab(writeLab({}, files)).hash
    expect(hashWith({ 'mine.ts': skeleton.replaceAll('\n', '\r\n'), 'solution.ts': '' })).toBe(hashWith({}))
    expect(hashWith({ 'mine.ts': `${skeleton}// TODO` })).not.toBe(hashWith({}))
  })

  test('changing the seeds changes the grading, and changing the hint does not', () => {
    const lab = readLab(writeLab())
    expect(hasSameGrading(lab, readLab(writeLab({ seeds: 3 })))).toBe(false)
    expect(hasSameGrading(lab, readLab(writeLab({ hint: { en: 'Persist.' } })))).toBe(true)
  })

  test("a seed's experiment does not depend on what the student's file declares", async () => {
    const { requirements } = stepOf(
      readLab(writeLab({ requirements: { workload: 'register' } })),
      'persist',
      ['programming'],
    )
    const members =
      "consistency: 'eventual', recoveryMs: null, deduplicates: true, view: () => ({ role: 'leader' }),"
    const codes = [await loadProtocolCode(skeleton), await loadProtocolCode(registerSource({ members }))]
    for (let seed = 1; seed <= 20; seed++) {
      const [plain, weakened] = codes.map((code) =>
        seedExperiment(withRequirements(code, requirements), seed, 2),
      )
      expect({ ...weakened, code: null }).toEqual({ ...plain, code: null })
      expect(weakened!.liveness).toBe(true)
    }
    expect(withRequirements(codes[1]!, requirements).manifest.consistency).toBe('strong')
  })
})

describe("a student's code", () => {
  function setUp() {
    const lab = readLab(writeLab())
    const path = join(scratchFolder(), 'labs.json')
    const store = new LabProgressStore(path)
    const submitted = async (): Promise<unknown> => {
      const identity = { student: 'Student 001', studentId: '' }
      return JSON.parse((await submissionFile(lab, store.of(lab.id), identity, {} as LibraryThread)).content)
        .programs
    }
    return { lab, step: stepOf(lab, 'persist', ['programming']), path, store, submitted }
  }

  test('survives a restart and Start over, and is submitted even if it was never tested', async () => {
    const { lab, step, path, store, submitted } = setUp()
    store.saveDraft(lab, step, 'half a thou')
    store.reset(lab)
    expect(new LabProgressStore(path).of(lab.id).drafts).toEqual({ 'mine.ts': 'half a thou' })
    expect(await submitted()).toEqual({ persist: 'half a thou' })
  })

  test('keeps its points, and the source that earned them, when a later version fails', async () => {
    const { lab, step, store, submitted } = setUp()
    expect(progressScore(lab, step, store.of(lab.id))).toBeNull()
    expect(progressScore(lab, step, store.onTested(lab, step.id, 'wrong', false))?.points).toBe(0)
    store.onTested(lab, step.id, 'right', true)
    store.saveDraft(lab, step, 'broken')
    const progress = store.onTested(lab, step.id, 'broken', false)
    expect(progressScore(lab, step, progress)?.points).toBe(5)
    expect(progress.attempts).toEqual({ persist: { count: 3, passedAt: 2 } })
    expect(await submitted()).toEqual({ persist: 'right' })
  })
})
