import { expect, test } from 'vitest'
import { breadth } from '../../soak.ts'
import { checkLog, applySuggestions, parseInterpretations } from './check-log.ts'
import { randomLog } from './random-log.ts'

const misreadSeed = 1966
const logs = Array.from({ length: breadth(300, 2000) }, (_, seed) => ({ seed, ...randomLog(seed) })).filter(
  ({ seed }) => seed !== misreadSeed,
)

// A known false violation: the log is correct.
test.fails(`the log of seed ${misreadSeed} does not get the opposite verdict`, async () => {
  const { files, answer } = randomLog(misreadSeed)
  expect([answer, 'unknown', 'refused']).toContain((await checkLog(files)).answer)
})

test('a log in a random dialect never gets the opposite verdict, and every offered interpretation gives its predicted answer', async () => {
  let decided = 0
  for (const { seed, files, answer } of logs) {
    const checked = await checkLog(files)
    expect([answer, 'unknown', 'refused'], `seed ${seed}`).toContain(checked.answer)
    if (checked.answer === answer) decided++
    for (const interpretation of parseInterpretations(checked.text).slice(0, 2))
      expect((await checkLog(files, interpretation.mapping)).answer, `seed ${seed}`).toBe(
        interpretation.answer,
      )
  }
  expect(decided).toBeGreaterThan(logs.length / 5)
})

test('a log in a random dialect gets the correct verdict with the correct mapping', async () => {
  for (const { seed, files, answer, mapping } of logs)
    expect((await checkLog(files, mapping)).answer, `seed ${seed}`).toBe(answer)
})

test('applying the first suggestion to a log in a random dialect yields the correct verdict or unknown', async () => {
  let advised = 0
  for (const { seed, files, answer } of logs.slice(0, logs.length / 5)) {
    const { suggestionsApplied, isStuck, ...checked } = await applySuggestions(files)
    if (suggestionsApplied === 0) continue
    advised++
    expect([answer, 'unknown'], `seed ${seed}: ${checked.text}`).toContain(checked.answer)
    expect(isStuck, `seed ${seed}`).toBe(false)
  }
  expect(advised).toBeGreaterThan(logs.length / 30)
})
