import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runCommandLine } from '../../bundle.ts'

const input = (name: string) =>
  fileURLToPath(new URL(`../../inputs/experiments/${name}.json`, import.meta.url))

test.each([
  ['lost', 'illegal', 2, [input('write-on-both-sides'), '--set', 'config.resolution=last-writer-wins']],
  ['lost', 'illegal', 2, ['rot-checksum', '--driver', 'simulated']],
  ['unknown', 'unknown', 3, [input('commits-dropped')]],
  ['safe', 'ok', 0, [input('commits-dropped'), '--set', 'deeds=[]', '--set', 'durationSeconds=1']],
])(
  'a run without a violation whose data is %s has the answer %s, and exits with %i',
  async (state, answer, code, args) => {
    let out = ''
    const terminal = { out: (text: string) => void (out += text), tell() {}, isInteractive: false }
    expect(await runCommandLine(['run', ...args, '--json'], terminal)).toBe(code)
    const json = JSON.parse(out) as { verdicts: { answer: string }[] }
    expect(json).toMatchObject({ answer, result: { data: { state } } })
    expect(json.verdicts.filter((verdict) => verdict.answer === 'illegal')).toEqual([])
  },
)
