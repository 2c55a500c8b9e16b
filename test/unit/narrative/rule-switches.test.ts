import { expect, test } from 'vitest'
import { ruleSwitches, type RuleSwitch } from '../../../src/core/narrative/rule-switches.ts'
import type { Intervention } from '../../../src/core/model/intervention.ts'
import type { Config } from '../../../src/core/protocol/contract.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../../src/core/text/format.ts'

/** The list after these switches were clicked, a second apart. */
function after(
  protocol: string,
  ids: string[],
  config: Config = {},
  mutant: string | null = null,
): Map<string, RuleSwitch> {
  const deeds: Intervention[] = []
  const list = () =>
    new Map(
      ruleSwitches(protocolInfoOf({ protocol }), { config, mutant, deeds }).map((rule) => [rule.id, rule]),
    )
  for (const [i, id] of ids.entries()) deeds.push({ ...list().get(id)!.flip!, atMs: 1000 * (i + 1) })
  return list()
}

test('switching a second rule off restores the first, which says so', () => {
  const rules = after('raft', ['one-vote', 'confirm-read'])
  expect(rules.get('one-vote')).toMatchObject({ number: 3, isSwitched: false, isDisplaced: true })
  expect(rules.get('confirm-read')).toMatchObject({ number: 11, isSwitched: true, sinceMs: 2000 })
  expect(after('raft', ['one-vote', 'one-vote']).get('one-vote')).toMatchObject({
    isSwitched: false,
    isDisplaced: false,
  })
})

test('a setting returns to the run’s own value, and an extension that began on can be turned off', () => {
  expect(after('dynamo', ['read-quorum'], { R: 3 }).get('read-quorum')!.flip!.config).toEqual({ R: 3 })
  expect(after('raft', [], { noop: true }).get('no-op')!.flip!.config).toEqual({ noop: false })
})

test('injected bugs are listed if the protocol has no rules, or if the run has had one that is no rule', () => {
  expect([...after('multi-paxos', []).keys()]).toEqual(
    protocolInfoOf({ protocol: 'multi-paxos' }).names.mutant,
  )
  const bug = 'truncates-on-every-append'
  expect(after('raft', []).has(bug)).toBe(false)
  expect(after('raft', [bug], {}, bug).get(bug)).toMatchObject({ kind: 'bug', isSwitched: false })
})

test('the switch of a user’s bug has the user’s words, and that of a built-in bug its short title', () => {
  const builtIn = protocolInfoOf({ protocol: 'multi-paxos' })
  const mutants = { forgets: 'A write is not persisted.' }
  const own = {
    ...builtIn,
    names: { ...builtIn.names, mutant: ['forgets'] },
    code: { manifest: { mutants } },
  }
  const firstOf = (info: object) => ruleSwitches(info as typeof builtIn, { config: {}, mutant: null })[0]!
  expect(formatText(firstOf(own).title, 'en')).toBe(mutants.forgets)
  expect(firstOf(builtIn).title.key).toBe(`multi-paxos.mutant.${builtIn.names.mutant[0]}.title`)
})
