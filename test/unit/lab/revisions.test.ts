import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { canonicalJson } from '../../../src/core/base/canonical-json.ts'
import { hashOf } from '../../../src/core/base/hash.ts'
import type { Json } from '../../../src/core/base/json.ts'
import { corePath } from '../../../src/core/lab/course.ts'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import type { Submission } from '../../../src/core/lab/grading/submission.ts'
import type { Lab, LabStep } from '../../../src/core/lab/lab.ts'
import {
  criteriaOf,
  findRevision,
  firstRelease,
  releases,
  secondRelease,
} from '../../../src/core/lab/revision.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { gradingDigest } from '../compatibility/grading-digest.ts'
import { runExperiment } from '../host/traced-run.ts'
import { parseLab } from '../../../src/host/labs/files/lab-file.ts'
import { gradeFolder } from '../../../src/host/labs/grading/lab-grading.ts'
import { earlierRevisions, presetsOfRelease } from '../../../src/host/labs/files/lab-revisions.ts'
import { findLab, installLab, readLab, readLabs, stepOf } from '../../../src/host/labs/labs.ts'
import { readRunFile, writeRunFile } from '../../../src/host/recording/run-file.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { releasedFixtures } from '../released-files.ts'
import { releasedCopy } from '../released-fixtures.ts'

const fixture = (...names: string[]): string => readFileSync(join(releasedFixtures, ...names), 'utf8')
const fail = (problem: string): never => expect.fail(problem)
const emptyData = temporaryFolder()
const labs = [...readLabs(fail), ...earlierRevisions(emptyData.path)]
emptyData.remove()

describe.each(releases)('release %s', (release) => {
  const hashes = JSON.parse(fixture(release, 'revisions.json')) as Record<
    'labs' | 'presets',
    Record<string, string>
  >
  const advice = (path: string): string =>
    `${path} no longer grades as in its release: put the released version into resources/lab-revisions/${releases[0]!}/${path}`

  test('still grades the work for each of its labs as it did', () => {
    const gradings = JSON.parse(fixture(release, 'gradings.json')) as Record<string, string>
    for (const [name, hash] of Object.entries(hashes.labs)) {
      const { id } = findLab(labs, name)
      expect(findRevision(labs, id, release)?.hash, `${id} in lab-revisions/hashes.json`).toBe(hash)
      for (const revision of [hash, release])
        expect(gradingDigest(findRevision(labs, id, revision)!), advice(`labs/${id}/`)).toBe(gradings[name])
    }
  })

  // Labs of format 1 cannot inherit from presets.
  if (release === firstRelease) return
  test("still has every preset that a teacher's lab may inherit from", () => {
    const presets = releases
      .slice(0, releases.indexOf(release) + 1)
      .reduce((later, releaseName) => presetsOfRelease(releaseName, later), readPresets(fail))
    for (const [id, hash] of Object.entries(hashes.presets)) {
      const preset = presets.find((candidate) => candidate.id === id)
      // A lab never inherits the name, so a preset may be renamed.
      const experiment = preset
        ? { ...preset.experiment, name: preset.formerName ?? preset.experiment.name }
        : null
      expect(hashOf(canonicalJson(experiment as Json)), advice(`presets/${id}.json`)).toBe(hash)
    }
  })
})

test('a built-in lab accepts only the current figures, and its earlier revisions those of their time too', () => {
  const accepts = (lab: Lab): unknown => stepOf(lab, 'target', ['experiment']).acceptsEarlierFigures
  expect([findLab(labs, 'nines'), findRevision(labs, 'nines', '25fd7eaf')!].map(accepts)).toEqual([
    undefined,
    true,
  ])
})

// Start over keeps attempts and first answers by the step's id, also when it leads to a new revision.
test('a question of the core path has the id of a released one only if it has the same options and key', () => {
  const keyOf = (step: LabStep): string => JSON.stringify(criteriaOf(step))
  const reused = corePath.flatMap((id) => {
    const released = findRevision(labs, id, releases[0]!)?.steps ?? []
    return findLab(labs, id)
      .steps.filter((step) => 'options' in step)
      .filter((step) => released.some((former) => former.id === step.id && keyOf(former) !== keyOf(step)))
      .map((step) => `${id}/${step.id}`)
  })
  expect(reused).toEqual([])
})

test("a teacher's lab keeps the preset of the release under which it was imported", () => {
  const data = scratchFolder()
  const file = JSON.parse(fixture(secondRelease, 'labs/four-nodes/lab.json')) as Lab
  const steps = file.steps.map((step) =>
    step.kind === 'experiment' ? { ...step, experiment: { preset: 'slow-follower' } } : step,
  )
  const faultsOf = (lab: Lab): unknown => stepOf(lab, 'crash', ['experiment']).experiment.faults
  expect(faultsOf(installLab(JSON.stringify({ ...file, steps }), data))).toMatchObject([
    { links: 'follower' },
  ])
  expect(faultsOf(findRevision(earlierRevisions(data), file.id, secondRelease)!)).toMatchObject([
    { links: 'n3' },
  ])
})

test('the lenient first revision does not accept a new run with wrong settings', async () => {
  const folder = join(scratchFolder(), 'leader-dies')
  mkdirSync(folder)
  const { runs } = JSON.parse(fixture(secondRelease, 'hand-ins/leader-dies.handin')) as Submission
  writeRunFile(
    join(folder, 'crash.faultline'),
    await runExperiment({ ...runs['crash']!.experiment, nodes: 3 }),
  )
  expect(gradeFolder(folder, labs, null, 'en')).toMatchObject({ passed: false })
})

test('a lab of format 1 keeps the meaning of its availability check and its clock fault', () => {
  const file = JSON.parse(fixture(firstRelease, 'labs/own-lab/lab.json')) as Lab
  const faults = [{ kind: 'clock', target: 'n1', offsetMs: 300, atMs: 100 }]
  const checks = [
    { kind: 'availability', min: 1, max: 1 },
    { kind: 'availability', min: 0, max: 0.99 },
  ]
  const steps = file.steps.map((step) =>
    step.kind === 'experiment' ? { ...step, checks, experiment: { ...step.experiment, faults } } : step,
  )
  const step = stepOf(parseLab(JSON.stringify({ ...file, steps }), { presets: [], folder: null }), 'crash', [
    'experiment',
  ])
  expect(step.experiment.faults).toMatchObject([{ offsetMs: 0, leapMs: 300 }])
  // All 28 operations of this run were acknowledged, although its leader crashed.
  const run = readRunFile(join(releasedCopy(firstRelease, 'runs'), 'raft-simulated.faultline'))
  expect(evaluateChecks(step.checks, run).items).toMatchObject([{ passed: true }, { passed: false }])
})

describe('the line endings and byte order marks of the files of a lab', () => {
  const id = 'own-figures'
  const crlf = (text: string): string => text.replaceAll('\n', '\r\n')
  /** With each form of its history file, release 0.3.0 gave the lab another hash. */
  const forms = {
    LF: { convert: (text: string) => text, released: '38e73c19f1b06d82' },
    CRLF: { convert: crlf, released: '0a7f8c393c584c11' },
    'BOM and LF': { convert: (text: string) => `\uFEFF${text}`, released: 'acfe4cae28e5210b' },
    'BOM and CRLF': { convert: (text: string) => `\uFEFF${crlf(text)}`, released: 'b586f76268c61975' },
    'mixed endings': { convert: (text: string) => text.replace('\n', '\r\n'), released: 'ddfddd9300151300' },
  }

  function labWith(convert: (text: string) => string, only?: string): Lab {
    const folder = join(releasedCopy('001e295a', 'labs'), id)
    for (const name of only === undefined ? readdirSync(folder) : [only])
      writeFileSync(join(folder, name), convert(readFileSync(join(folder, name), 'utf8')))
    return readLab(join(folder, 'lab.json'))
  }

  test.each(Object.entries(forms))('do not change its revision: %s', (_, { convert, released }) => {
    const lab = labWith(convert)
    expect(lab.hash).toBe(forms.LF.released)
    expect(lab.steps).toEqual(labWith(forms.LF.convert).steps)
    expect(findRevision([lab], id, released)).toBe(lab)
  })

  test("may differ between the teacher's copy and that of a student of release 0.3.0", () => {
    expect(findRevision([labWith(forms.LF.convert)], id, forms.CRLF.released)).toBeDefined()
    expect(
      findRevision([labWith(forms['BOM and CRLF'].convert)], id, forms['BOM and LF'].released),
    ).toBeDefined()
  })

  test('do not hide a change to a history', () => {
    const changed = labWith((text) => crlf(text.replace(':time 0,', ':time 1,')), 'stale.edn')
    for (const { released } of Object.values(forms))
      expect(findRevision([changed], id, released)).toBeUndefined()
  })
})
