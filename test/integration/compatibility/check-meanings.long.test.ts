/** The name of a check keeps its meaning, since a script that gates on its exit code would not notice a change. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { historyModels } from '../../../src/tools/histories/core/check/history/history-models.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { faultline } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { breadth } from '../../soak.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { historyText, meanings, namesIn, type Meaning } from './check-meanings.ts'

usePooledThreads('history-check')

function historyFile(meaning: Meaning): string {
  const path = join(scratchFolder(), 'history.jsonl')
  writeFileSync(path, historyText(meaning))
  return path
}

test.each(meanings)('$model: $name has the exit code of each check', async (meaning) => {
  const path = historyFile(meaning)
  const check = async (...options: string[]) => {
    const { code, out, err } = await faultline('check', path, '--model', meaning.model, ...options, '--json')
    expect(out, err).not.toBe('')
    return {
      code,
      answers: (JSON.parse(out) as { verdicts: Verdict[] }).verdicts.map(({ answer }) => answer),
    }
  }
  for (const [list, code, answer] of [
    [meaning.holds, 0, 'ok'],
    [meaning.fails, 2, 'illegal'],
  ] as const) {
    const checks = namesIn(list).filter((name) => !name.startsWith('level:'))
    if (checks.length > 0)
      expect(await check('--check', checks.join()), list).toEqual({ code, answers: checks.map(() => answer) })
    // Each level takes a command of its own.
    const levels = namesIn(list).filter((item) => !checks.includes(item))
    for (const name of breadth(levels.slice(-1), levels))
      expect(await check('--level', name.replace('level:', '')), name).toEqual({ code, answers: [answer] })
  }
})

test('every check has a history that passes it and one that fails it', () => {
  const checks = [...new Set(historyModels.flatMap((model) => Object.keys(model.checks)))]
  for (const side of ['holds', 'fails'] as const) {
    const listed = meanings.flatMap((meaning) => namesIn(meaning[side]))
    expect(
      checks.filter((check) => !listed.includes(check)),
      side,
    ).toEqual([])
  }
})

const named = (name: string): Meaning => meanings.find((meaning) => meaning.name === name)!

test.each([
  ['serializable', 'a transaction that misses an earlier one of its own process'],
  ['snapshot-isolation', 'a transaction that misses an earlier one of its own process'],
  ['read-committed', 'a read of a later write of the same process'],
])('--check %s passes %s, and names the level that it violates', async (level, name) => {
  const path = historyFile(named(name))
  const advice = `--level strong-session-${level}`
  const { code, out, err } = await faultline('check', path, '--check', level)
  expect([code, out, err]).toEqual([0, expect.stringContaining(advice), ''])
})

test.each([
  ['--check', 'a transaction that misses an earlier one of another process'],
  ['--check', 'write skew'],
  ['--level', 'a transaction that misses an earlier one of its own process'],
])('%s serializable names no other level for %s', async (flag, name) => {
  const { out } = await faultline('check', historyFile(named(name)), flag, 'serializable')
  expect(out).not.toContain('--level strong-session-')
})
