/** The player's conclusion about runs that a busy computer has spoiled, which no real cluster does on request. */
import { expect, test, vi } from 'vitest'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import type { MoveRow } from '../../../src/core/trace/move-row.ts'
import { readDemonstration } from '../../../src/host/demonstrations/demonstration-files.ts'
import { DemonstrationPlayer } from '../../../src/host/session/demonstration-player.ts'
import type { Evidence } from '../../../src/host/demonstrations/evidence.ts'
import type { Session } from '../../../src/host/session/session.ts'

const demonstration = readDemonstration('paxos', 'keep-promise')
const harm = verbatim('Two values.')
const reason = { ...demonstration.reason!, rules: [], text: verbatim('No.') }
const succeed = async (): Promise<void> => undefined

/** A player whose session succeeds in everything but the `changes`. */
function playerWith(changes: object, hasRule = false, script = demonstration): DemonstrationPlayer {
  const calls = { play: succeed, pauseAt: succeed, resume: succeed, refresh: succeed, finishQuickly: succeed }
  const session = { ...calls, soFar: async () => ({ harm, reason, statements: [] }), ...changes }
  return new DemonstrationPlayer(session as unknown as Session, script, hasRule)
}

async function played(
  player: DemonstrationPlayer,
  rows: readonly MoveRow[] = [],
): Promise<DemonstrationPlayer> {
  for (player.onPaused(player.pauseUs, []); player.view!.isWaiting; player.onPaused(player.pauseUs, rows))
    await player.goOn('resume')
  await new Promise(setImmediate)
  return player
}

async function outcomeOf(
  hasRule: boolean,
  found: Omit<Evidence, 'statements'>,
  rows: readonly MoveRow[] = [],
): Promise<string | undefined> {
  const soFar = async (): Promise<Evidence> => ({ ...found, statements: [] })
  const player = await played(playerWith({ soFar }, hasRule), rows)
  return player.view!.outcome?.kind
}

test.for([
  ['harm without the rule', 'harmed', false, { harm, reason: null }],
  ['no harm without the rule', 'spoiled', false, { harm: null, reason }],
  ['a refusal with the rule', 'prevented', true, { harm: null, reason }],
  ['no refusal with the rule', 'spoiled', true, { harm: null, reason: null }],
  ['harm despite the rule', 'spoiled', true, { harm, reason }],
] as const)('a demonstration with %s ends as %s', async ([, expected, hasRule, evidence]) => {
  expect(await outcomeOf(hasRule, evidence)).toBe(expected)
})

test('a demonstration whose move is refused ends as spoiled', async () => {
  expect(await outcomeOf(false, { harm, reason }, [{ outcome: { kind: 'no-effect' } } as MoveRow])).toBe(
    'spoiled',
  )
})

const withFinalReads = { ...demonstration, finishes: true }

test('a demonstration whose run refuses to finish ends as spoiled', async () => {
  const finishQuickly = (): Promise<void> => Promise.reject(new Error('Not now.'))
  const player = await played(playerWith({ finishQuickly }, false, withFinalReads))
  expect(player.view!.outcome).toEqual({ kind: 'spoiled' })
})

test('a demonstration is abandoned if its run fails during the final reads', async () => {
  const player = await played(playerWith({}, false, withFinalReads))
  expect(player.view!.outcome).toBeNull()
  player.onFailed()
  expect(player.view).toBeNull()
})

test('a demonstration is abandoned if its run is saved before the outcome is read', async () => {
  const player = await played(playerWith({ soFar: async () => null }))
  player.onSaved([])
  expect(player.view).toBeNull()
})

test('a known outcome stays when the run is saved or fails', async () => {
  const player = await played(playerWith({}))
  player.onSaved([])
  player.onFailed()
  expect(player.view!.outcome).toEqual({ kind: 'harmed', harm })
})

test('a run that the user has resumed goes on, although they take over during the moves', async () => {
  const resume = vi.fn(succeed)
  const player = playerWith({ resume })
  player.onPaused(player.pauseUs, [])
  await Promise.all([player.goOn('resume'), player.abandon()])
  expect(player.view).toBeNull()
  expect(resume).toHaveBeenCalledOnce()
})
