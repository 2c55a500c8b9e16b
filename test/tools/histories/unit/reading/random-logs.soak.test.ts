import { expect, test } from 'vitest'
import {
  mappingArguments,
  openEntriesOf,
  withMapping,
  type Mapping,
  type ValueMap,
} from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { scopeOf } from '../../../../../src/tools/histories/core/history/mapping/value-translation.ts'
import { parseMapOption } from '../../../../../src/tools/histories/host/user-mapping.ts'
import { breadth } from '../../../../soak.ts'
import { checkLog, inspectLog, parseSuggestedOptions } from './check-log.ts'
import { randomLog, type RandomLog } from './random-log.ts'

/**
 * In seed 427, `failed` covers timeouts and rejections, and a rejected write is read.
 * In seed 477, a read returns the value of another bucket. In seed 1966, a success flag is empty where the outcome is
 * unknown, and the times have an unknown name.
 */
const seeds = new Set([427, 477, 1966, ...Array.from({ length: breadth(120, 2000) }, (_, seed) => seed)])
const logs = [...seeds].map((seed) => ({ seed, ...randomLog(seed) }))

/** The number of an option's statements that the author of the log knows to be false. */
function falseStatements({ map = {}, values = {}, order }: Mapping, truth: Mapping): number {
  const wrongColumns = Object.entries(map).filter(([column, target]) => {
    const actual = truth.map![column] ?? 'outcome'
    // A duration without a unit is said to have that of the time beside it.
    if (target === 'duration' && Object.values(map).includes('call'))
      return !Object.values(truth.map!).includes(actual.replace('duration', 'call'))
    return actual !== target && !actual.startsWith(`${target}_`)
  })
  const wrongValues = Object.entries(values).flatMap(([subject, meanings]) => {
    const actual: ValueMap = { chaos: 'nemesis', ...truth.values![scopeOf(subject).name] }
    // To call a failure unknown is less than the truth, but not false.
    return Object.entries(meanings).map(([text, meaning]) =>
      meaning === (actual[text] ?? 'ok') ? 0 : meaning === 'info' && actual[text] === 'fail' ? 0.01 : 1,
    )
  })
  return wrongValues.reduce(
    (sum: number, count) => sum + count,
    wrongColumns.length + Number(order === 'entries'),
  )
}

/** The answers that a user gets who takes, at each step, the truest of the printed options. */
async function answersOnAdvice({ files, mapping: truth }: RandomLog): Promise<string[]> {
  const answers: string[] = []
  for (let mapping: Mapping = {}; answers.length < 5;) {
    const { answer, text, readings: offered } = await inspectLog(files, mapping)
    answers.push(answer)
    if (answer === 'ok' || answer === 'illegal') break
    if (text.includes('--pattern') && truth.patterns !== undefined) {
      mapping = { patterns: truth.patterns }
      continue
    }
    for (const option of offered.slice(0, 2))
      expect((await checkLog(files, withMapping(mapping, option.mapping))).answer, text).toBe(option.answer)
    const isTemplate = /COLUMN|OPERATION/.test(text)
    const options =
      answer === 'unknown'
        ? offered.map((item) => item.mapping)
        : isTemplate
          ? []
          : parseSuggestedOptions(text)
    const [truest] = options.toSorted((a, b) => falseStatements(a, truth) - falseStatements(b, truth))
    // A single suggestion is pasted unread, but nobody confirms a false reading.
    if (truest === undefined || (answer === 'unknown' && falseStatements(truest, truth) >= 1)) break
    mapping = withMapping(mapping, truest)
  }
  return answers
}

test('the printed advice leads a log in a random dialect to its verdict, and never to the opposite one', async () => {
  const steps: number[] = []
  for (const log of logs) {
    const answers = await answersOnAdvice(log)
    expect([log.answer, 'unknown', 'refused'], `seed ${log.seed}`).toContain(answers.at(-1))
    steps.push(answers.indexOf(log.answer))
  }
  const rightWithin = (stepsMax: number): number =>
    steps.filter((step) => step >= 0 && step <= stepsMax).length / steps.length
  expect(rightWithin(0)).toBeGreaterThanOrEqual(0.7)
  expect(rightWithin(1)).toBeGreaterThanOrEqual(0.95)
})

test('a guess gives no verdict, and its mapping gives one without a guess, whether saved or as arguments', async () => {
  let provisionalCount = 0
  for (const {
    seed,
    files,
    mapping: { patterns },
  } of logs) {
    const { answer, provisional, saved, readings } = await inspectLog(files, patterns && { patterns })
    if (readings.length > 0) expect(openEntriesOf(saved), `seed ${seed}`).not.toEqual([])
    if (!provisional) continue
    provisionalCount++
    const strict = await inspectLog(files, { ...saved, isStrict: true })
    expect(strict, `seed ${seed}: ${strict.text}`).toMatchObject({ answer, provisional: false })
    const guessed = await checkLog(files, { ...(patterns && { patterns }), acceptsGuess: false })
    expect(guessed.answer, `seed ${seed}`).toBe('unknown')
    const words = mappingArguments(saved)
    const stated = words.reduce<Mapping>(
      (before, word, at) => {
        if (at % 2 === 0) return before
        return words[at - 1] === '--map'
          ? parseMapOption(word, before)
          : { ...before, [words[at - 1]!.slice(2)]: word }
      },
      patterns ? { patterns } : {},
    )
    const accepted = await inspectLog(files, { ...stated, acceptsGuess: false })
    expect(accepted, `seed ${seed}: ${words.join(' ')}`).toMatchObject({ answer, provisional: false })
  }
  expect(provisionalCount).toBeGreaterThan(logs.length / 2)
})

test('a log in a random dialect gets the correct verdict with the correct mapping', async () => {
  for (const { seed, files, answer, mapping } of logs)
    expect((await checkLog(files, mapping)).answer, `seed ${seed}`).toBe(answer)
})
