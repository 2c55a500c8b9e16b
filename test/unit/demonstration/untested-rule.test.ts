import { expect, test } from 'vitest'
import { textbookCluster, withoutEnd } from '../../../src/core/experiment/sandbox.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { ruleSwitches } from '../../../src/core/narrative/rule-switches.ts'
import { untestedRule } from '../../../src/core/narrative/untested-rule.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { runLines } from '../../../src/host/run-store/run-lines.ts'
import { asChecked, runExperiment } from '../host/traced-run.ts'

const off = 'answers-reads-locally'

test.for([
  ['all checks hold', off, 'safe', { linearizable: 'ok' }, /^Rule 11 is off. This run has not needed it/],
  ['only an invariant fails', off, 'wrong', { linearizable: 'ok', R13: 'illegal' }, /no client has seen/],
  ['a client read a stale value', off, 'wrong', { linearizable: 'illegal', R13: 'illegal' }, /^$/],
  ['the history is undecided', off, 'wrong', { linearizable: 'unknown', R13: 'illegal' }, /^$/],
  ['service did not resume', off, 'safe', { liveness: 'illegal' }, /^$/],
  ['a write was lost', off, 'lost', { R9: 'illegal' }, /^$/],
  ['every rule is on', null, 'safe', { linearizable: 'ok' }, /^$/],
] as const)(
  'the note on a rule claims only what was checked when %s',
  ([, mutant, state, answers, expected]) => {
    const switches = ruleSwitches(protocolInfoOf({ protocol: 'raft' }), { mutant, config: {} })
    const verdicts = Object.entries(answers).map(([check, answer]) => ({ check, answer }) as Verdict)
    const note = untestedRule(switches, verdicts, { state })
    expect(note === null ? '' : formatText(note.text, 'en')).toMatch(expected)
  },
)

test.for([
  ['commits-old-term-entries', true],
  [null, false],
] as const)('the terminal has the note for a sandbox with the bug %s: %s', async ([mutant, hasNote]) => {
  const sandbox = withoutEnd(textbookCluster('raft'))
  const run = await runExperiment({
    ...sandbox,
    name: 'Calm',
    driver: 'simulated',
    durationSeconds: 1,
    mutant,
  })
  const text = runLines(asChecked(run), 'en').join('\n')
  expect(text.includes('! Rule 8 is off. This run has not needed it')).toBe(hasNote)
})
