import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { newModelQuestion, withCheckedKeys } from '../../../../src/core/lab/editing/part-edits.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'
import { breadth } from '../../../soak.ts'
import { id, labWith, question, sizeTask, studentWith, teacherIn } from './corrected-class.ts'
import { words } from './homework-lab.ts'

usePooledThreads()

/** A write of 1, and then a read. */
const reading = (value: string) =>
  [
    '{:type :invoke, :process 0, :f :write, :value 1}',
    '{:type :ok, :process 0, :f :write, :value 1}',
    '{:type :invoke, :process 1, :f :read, :value nil}',
    `{:type :ok, :process 1, :f :read, :value ${value}}`,
  ].join('\n')

const historyStep = (file: string) => ({
  kind: 'history',
  id: 'h',
  points: 2,
  question: words('Is it legal?'),
  hint: words('Look.'),
  file,
  model: 'register',
})

describe('earlier work keeps its key on the student’s screen', () => {
  const story = (read: string) => ({
    kind: 'story',
    id: 'case',
    text: words('A history'),
    typedHistory: ['A: W(x)1 W(x)2', `B: ${read}`],
  })
  const [consistent, inconsistent] = [story('R(x)1 R(x)2'), story('R(x)2 R(x)1')]
  const problem = (shown: object) => {
    const part = newModelQuestion('sequential', labWith(), () => 0)
    const asked = { ...part, id: 'part', points: 3, question: words('Is it?'), about: 'case' }
    return withCheckedKeys(labWith(shown, asked)).steps
  }

  test.each([
    ['new', 3],
    ['regrade', 0],
  ] as const)('if the history of a checked question has changed (%s)', async (choice, points) => {
    const teacher = await teacherIn()
    teacher.edit(...problem(consistent), question('red'))
    const student = await studentWith(await teacher.handOut('practice'))
    await student.choose('Yes', 'part')
    await student.choose('red')
    teacher.edit(...problem(inconsistent), question('blue'))
    await student.open(await teacher.handOut('practice', { part: choice, q: 'better' }))
    expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
      points + 2,
      { part: points, q: 2 },
    ])
  })

  test('if it is about a history file, whose model the step needs', async () => {
    const teacher = await teacherIn()
    const step = historyStep('reads.edn')
    teacher.edit({ ...step, check: 'sequential', correct: 'legal' })
    writeFileSync(join(teacher.labFolder, step.file), reading('nil'))
    const student = await studentWith(await teacher.handOut('practice'))
    await student.api['labs.answer'](id, 'h', 'legal')
    teacher.edit(step)
    await student.open(await teacher.handOut('practice', { h: 'new' }))
    expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([2, { h: 2 }])
  })

  test('if the lab has been translated since', async () => {
    const teacher = await teacherIn()
    teacher.edit(question('red'))
    const student = await studentWith(await teacher.handOut('practice'))
    await student.choose('red')
    const translated = JSON.stringify(labWith(question('blue'))).replace(/"en":("[^"]*")/g, '$&,"zh-CN":$1')
    writeFileSync(join(teacher.labFolder, 'lab.json'), translated)
    await student.open(await teacher.handOut('practice', { q: 'better' }))
    expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([2, { q: 2 }])
  })

  test('if its case has been removed', async () => {
    const teacher = await teacherIn()
    teacher.edit(consistent, { ...question('red'), about: 'case' })
    const student = await studentWith(await teacher.handOut('practice'))
    await student.choose('red')
    teacher.edit(question('blue'))
    await student.open(await teacher.handOut('practice', { q: 'better' }))
    expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([2, { q: 2 }])
  })

  test('if another step once compared its run with that of a task which has been removed', async () => {
    const teacher = await teacherIn()
    const earlier = { ...sizeTask(1), id: 'earlier' }
    teacher.edit(earlier, { ...sizeTask(3), against: 'earlier' }, question('red'))
    const student = await studentWith(await teacher.handOut('practice'))
    await student.choose('red')
    teacher.edit(sizeTask(3), question('blue'))
    await student.open(await teacher.handOut('practice', { q: 'better', task: 'better' }))
    expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
      2,
      { task: 0, q: 2 },
    ])
  })
})

describe.each((['better', 'regrade', 'new'] as const).slice(0, breadth(2, 3)))(
  'work on something that is gone (%s)',
  (choice) => {
    test.each([
      ['reads.edn', 'practice', 'legal', 2],
      ['reads.edn', 'practice', 1, 0],
      ['reads.edn', 'homework', 'legal', 2],
      ['other.edn', 'practice', 'legal', 2],
    ] as const)(
      'a history that %s has replaced, in %s with the answer %s',
      async (file, kind, answer, points) => {
        const teacher = await teacherIn()
        teacher.edit(historyStep('reads.edn'))
        writeFileSync(join(teacher.labFolder, 'reads.edn'), reading('1'))
        const student = await studentWith(await teacher.handOut(kind))
        await student.api['labs.answer'](id, 'h', answer)
        teacher.edit(historyStep(file))
        rmSync(join(teacher.labFolder, 'reads.edn'))
        writeFileSync(join(teacher.labFolder, file), reading('nil'))
        await student.open(await teacher.handOut('practice', { h: choice }))
        expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
          points,
          { h: points },
        ])
      },
    )

    const [gone, kept] = [
      { ...sizeTask(1), id: 'gone', points: 1 },
      { ...sizeTask(1, 2), points: 1 },
    ]

    test.each([
      ['practice', 3],
      ['homework', 3],
      ['practice', 1],
    ] as const)('the baseline of a ratio, in %s with %d nodes', async (kind, nodes) => {
      const teacher = await teacherIn()
      const checks = [{ kind: 'ratio', measure: 'nodes', min: 2 }]
      teacher.edit(gone, { ...sizeTask(1), points: 4, against: 'gone', checks })
      const student = await studentWith(await teacher.handOut(kind))
      await student.run({}, 'gone')
      await student.run({ nodes })
      teacher.edit({ ...sizeTask(5), points: 4 })
      await student.open(await teacher.handOut(kind, { task: choice }))
      const points = nodes === 3 && choice !== 'regrade' ? 4 : 0
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        points,
        { task: points },
      ])
    })

    test('the task that tested a prediction', async () => {
      const teacher = await teacherIn()
      const prediction = (key: string) => ({ ...question(key), kind: 'prediction' })
      teacher.edit(prediction('red'), gone, kept)
      const student = await studentWith(await teacher.handOut('practice'))
      await student.choose('red')
      await student.run({}, 'gone')
      await student.run({})
      teacher.edit(prediction('blue'), kept)
      await student.open(await teacher.handOut('practice', { q: choice }))
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        3,
        { q: 2, task: 1 },
      ])
    })

    test('the task of an observation', async () => {
      const teacher = await teacherIn()
      const figures = [{ label: words('Nodes'), value: { measure: 'nodes' } }]
      const observation = (about: string) => ({
        kind: 'observation',
        id: 'o',
        points: 2,
        about,
        question: words('Look.'),
        hint: words('Look.'),
        figures,
      })
      teacher.edit(gone, kept, observation('gone'))
      const student = await studentWith(await teacher.handOut('practice'))
      await student.run({ nodes: 3 }, 'gone')
      await student.api['labs.answer'](id, 'o', '3')
      expect(await student.screen()).toBe(3)
      teacher.edit(kept, observation('task'))
      await student.open(await teacher.handOut('practice', { o: choice }))
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        2,
        { o: 2, task: 0 },
      ])
    })

    test('the task of an estimate', async () => {
      const teacher = await teacherIn()
      const estimate = (task: string) => ({
        kind: 'estimate',
        id: 'e',
        points: 2,
        question: words('How many?'),
        unit: words('nodes'),
        fact: `${task}.nodes`,
      })
      teacher.edit(estimate('gone'), gone, kept)
      const student = await studentWith(await teacher.handOut('practice'))
      await student.api['labs.answer'](id, 'e', 3)
      await student.run({ nodes: 3 }, 'gone')
      await student.run({})
      expect(await student.screen()).toBe(4)
      teacher.edit(estimate('task'), kept)
      await student.open(await teacher.handOut('practice', { e: choice }))
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        3,
        { e: 2, task: 1 },
      ])
    })
  },
)

test.each(['practice', 'homework'] as const)(
  'a removed step is in a file for %s only if another needs it',
  async (kind) => {
    const teacher = await teacherIn()
    const task = (name: string) => ({ ...sizeTask(1), id: name, text: words(`Text of ${name}`) })
    const spared = question('red', { step: 'spared', text: 'Text of spared' })
    teacher.edit(task('baseline'), task('unrelated'), { ...task('task'), against: 'baseline' }, spared)
    await teacher.handOut(kind)
    teacher.edit(task('task'))
    const { content } = await teacher.handOut(kind)
    expect(new Set(content.match(/(?<=Text of )\w+/g))).toEqual(new Set(['task', 'baseline']))
  },
)

test('a new run of a former baseline changes the result on the screen, too', async () => {
  const teacher = await teacherIn()
  const baseline = { ...sizeTask(1), id: 'baseline', points: 1 }
  const checks = [{ kind: 'ratio', measure: 'nodes', min: 2 }]
  teacher.edit(baseline, { ...sizeTask(1), points: 4, against: 'baseline', checks })
  const student = await studentWith(await teacher.handOut('practice'))
  await student.run({}, 'baseline')
  await student.run({ nodes: 3 })
  teacher.edit(baseline, { ...sizeTask(5), points: 4 })
  await student.open(await teacher.handOut('practice', { task: 'better' }))
  expect(await student.screen()).toBe(5)
  await student.run({ nodes: 3 }, 'baseline')
  expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
    1,
    { baseline: 1, task: 0 },
  ])
})
