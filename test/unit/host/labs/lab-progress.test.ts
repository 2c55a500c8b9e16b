import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import type { QuestionStep } from '../../../../src/core/lab/grading/answers.ts'
import { findLab, readLabs, stepOf } from '../../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../../src/host/labs/progress/lab-progress.ts'
import { scratchFolder } from '../scratch-folder.ts'

const labs = readLabs((problem) => expect.fail(problem))
const bugLab = findLab(labs, 'find-the-planted-bug')
const prediction = stepOf(bugLab, 'prediction', ['prediction'])
const question = stepOf(bugLab, 'name-it', ['question'])

let path = ''
beforeEach(() => {
  path = join(scratchFolder(), 'labs.json')
})

describe("a learner's first answer", () => {
  const answer = (store: LabProgressStore, step: QuestionStep, option: string) =>
    store.answer(bugLab, step, option, false).answers[step.id]

  test('can be changed until a run is submitted, and is then stored beside the last answer', () => {
    const store = new LabProgressStore(path)
    answer(store, prediction, 'nothing')
    expect(answer(store, prediction, 'recent')).toEqual({ first: 'recent', last: 'recent' })
    store.onChecked(bugLab, 'power-cut', 'run-1', false)
    expect(answer(store, prediction, 'all')).toEqual({ first: 'recent', last: 'all' })
  })

  test('is final once a later step, which could reveal the answer, has been opened', () => {
    const store = new LabProgressStore(path)
    answer(store, prediction, 'nothing')
    store.onOpened(bugLab, 'story')
    store.onOpened(bugLab, 'prediction')
    expect(answer(store, prediction, 'recent')?.first).toBe('recent')
    store.onOpened(bugLab, 'power-cut')
    expect(answer(new LabProgressStore(path), prediction, 'all')).toEqual({ first: 'recent', last: 'all' })
    store.reset(bugLab)
    store.onOpened(bugLab, 'power-cut')
    expect(answer(store, prediction, 'all')?.first).toBe('recent')
  })

  test('is null when the learner answered only after the run', () => {
    const store = new LabProgressStore(path)
    store.onChecked(bugLab, 'power-cut', 'run-1', true)
    expect(answer(store, prediction, 'all')).toEqual({ first: null, last: 'all' })
  })

  test('survives starting over, a restart of the app and a backup', () => {
    const store = new LabProgressStore(path)
    answer(store, prediction, 'recent')
    store.onChecked(bugLab, 'power-cut', 'run-1', true)
    answer(store, question, 'quorum-is-half')
    store.reset(bugLab)
    store.reset(bugLab)
    const restored = new LabProgressStore(join(scratchFolder(), 'other.json'))
    restored.merge(store.all)
    for (const later of [new LabProgressStore(path), restored]) {
      expect(answer(later, prediction, 'all')).toEqual({ first: 'recent', last: 'all' })
      expect(answer(later, question, 'keeps-log-in-memory')?.first).toBe('quorum-is-half')
    }
  })

  test('is null when the learner saw the run and then started over', () => {
    const store = new LabProgressStore(path)
    store.onChecked(bugLab, 'power-cut', 'run-1', true)
    store.reset(bugLab)
    expect(answer(store, prediction, 'all')).toEqual({ first: null, last: 'all' })
  })

  test('can be changed after starting over if nothing had been revealed', () => {
    const store = new LabProgressStore(path)
    answer(store, prediction, 'recent')
    store.reset(bugLab)
    expect(answer(store, prediction, 'all')).toEqual({ first: 'all', last: 'all' })
  })

  test('is final immediately for a question with instant feedback', () => {
    const store = new LabProgressStore(path)
    answer(store, question, 'quorum-is-half')
    expect(answer(store, question, 'keeps-log-in-memory')).toEqual({
      first: 'quorum-is-half',
      last: 'keeps-log-in-memory',
    })
  })
})

describe('a progress file', () => {
  test('from the first release is read, including progress of a since-renamed lab', () => {
    const old = { passed: ['prediction'], answers: { prediction: 'wait' }, runs: { block: 'run-1' } }
    writeFileSync(path, JSON.stringify({ 'two-phase-commit-blocks': old }))
    expect(new LabProgressStore(path).of('bank-without-coordinator')).toEqual({
      ...old,
      answers: { prediction: { first: 'wait', last: 'wait' } },
    })
  })

  test('from a newer version is not modified, and writing reports an error', () => {
    const newer = JSON.stringify({ format: 99, students: [] })
    writeFileSync(path, newer)
    const store = new LabProgressStore(path)
    expect(store.of(bugLab.id).passed).toEqual([])
    expect(() => store.reset(bugLab)).toThrow(
      /a newer version of Faultline wrote this file \(format 99\).*Upgrade Faultline/,
    )
    expect(readFileSync(path, 'utf8')).toBe(newer)
  })
})

describe('the checked runs of a step', () => {
  const runs = () => new LabProgressStore(path).runsOf(bugLab.id, 'power-cut')

  test('include the failed ones, once each, until the lab is reset', () => {
    const store = new LabProgressStore(path)
    for (const runId of ['a', 'b', 'c', 'a']) store.onChecked(bugLab, 'power-cut', runId, runId === 'b')
    expect(runs()).toEqual([
      { runId: 'a', passed: false },
      { runId: 'b', passed: true },
      { runId: 'c', passed: false },
    ])
    expect(store.of(bugLab.id).runs).toEqual({ 'power-cut': 'b' })
    store.reset(bugLab)
    expect(runs()).toEqual([])
  })

  test('begin with the run that an earlier release has checked', () => {
    const work = { [bugLab.id]: { passed: [], answers: {}, runs: { 'power-cut': 'old' } } }
    writeFileSync(path, JSON.stringify({ format: 3, labs: work, revisions: { [bugLab.id]: bugLab.hash } }))
    new LabProgressStore(path).onChecked(bugLab, 'power-cut', 'new', true)
    expect(runs()).toEqual([
      { runId: 'old', passed: false },
      { runId: 'new', passed: true },
    ])
  })
})
