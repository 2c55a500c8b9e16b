import { expect, test } from 'vitest'
import type { RoleNote } from '../../../src/core/model/note.ts'
import { sentence } from '../../../src/core/model/sentence.ts'
import { noWitness, type Verdict } from '../../../src/core/model/verdict.ts'
import { cardOf } from '../../../src/core/protocol/cards.ts'
import { stormSetup } from '../../../src/core/campaign/storm.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { speak } from '../../../src/core/words/speak.ts'
import { toldOf, type SeenNode } from '../../../src/core/words/told.ts'
import type { Card } from '../../../src/core/protocol/contract.ts'
import { noEffect } from '../../../src/core/trace/fault-effect.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

const raft = cardOf('raft')
const at = (ms: number) => ({ seq: ms, timeUs: ms * 1000 })
const seen = (node: string, shape: 'leader' | 'follower' | 'candidate' | null): SeenNode => ({
  node,
  up: shape !== null,
  paused: false,
  view: shape === null ? null : { shape, leads: shape === 'leader', trouble: null },
})
const said = (story: readonly TraceEvent[], nodes: readonly SeenNode[], card: Card = raft): string[] => {
  const { happened, watch } = toldOf(card, story, nodes)
  return [speak(happened, 'en'), speak(watch, 'en')]
}
const crash: TraceEvent = { ...at(4000), kind: 'crashed', node: 'n3', incarnation: 1, lost: [] }
const follows: RoleNote = { kind: 'role', role: 'raft.role.follower', leads: false, epoch: 2 }
const late: TraceEvent = { ...at(4300), kind: 'noted', node: 'n1', note: follows }

test('when the leader is gone, the next thing to watch is who asks to lead', () => {
  expect(said([crash, late], [seen('n1', 'follower'), seen('n2', 'follower'), seen('n3', null)])).toEqual([
    'n3 is down',
    'Nobody leads: watch who notices first. Until then every client waits.',
  ])
  expect(said([crash], [seen('n1', 'candidate'), seen('n2', 'follower'), seen('n3', null)])[1]).toMatch(
    /^Who will lead\? n1 asked/,
  )
  expect(said([crash], [seen('n1', 'leader'), seen('n2', 'follower'), seen('n3', null)])[1]).toBe(
    'The others go on without n3: 2 of 3 are enough.',
  )
})

test.each(protocols)('nobody is missed in $id while nothing is broken', (protocol) => {
  const setup = stormSetup(protocol, 3)
  const events: TraceEvent[] = []
  const simulation = new Simulation({ ...setup, faults: [] }, (event) => events.push(event))
  while (simulation.nowUs < 3_000_000 && simulation.step());
  expect(said(events, simulation.view(), protocol)[1]).toMatch(/^All nodes are up/)
})

test('too few nodes are said before anything else, and a system without leaders misses none', () => {
  const [, watch] = said([crash], [seen('n1', 'follower'), seen('n2', null), seen('n3', null)])
  expect(watch).toBe('Too few to go on: 1 of 3 are up. Every client waits.')
  const quiet = [seen('n1', 'follower'), seen('n2', 'follower'), seen('n3', 'follower')]
  expect(said([], quiet, cardOf('dynamo'))).toEqual([
    '3 nodes begin',
    'All nodes are up. Press one of them, or a link, to break it.',
  ])
})

test('where a whole cluster is dark, no single node is named', () => {
  expect(said([crash], [seen('n1', null), seen('n2', null), seen('n3', null)])[0]).toBe(
    'All 3 nodes are down',
  )
})

test('two-phase commit says why the others wait', () => {
  const nodes = [seen('n1', null), seen('n2', 'follower'), seen('n3', 'follower')]
  expect(said([crash], nodes, cardOf('two-phase-commit'))[1]).toBe(
    'Commit or abort? Nobody may guess what n1 decided or voted, so the others wait.',
  )
})

test('a broken promise is told until something else happens', () => {
  const nodes = [seen('n1', 'leader'), seen('n2', 'follower'), seen('n3', 'follower')]
  const broken = (check: string, atMs: number): Verdict => ({
    check,
    answer: 'illegal',
    sentence: sentence('invariant.rule', { node: 'n2', rule: 'R5' }),
    witness: noWitness,
    atUs: atMs * 1000,
  })
  const told = (verdict: Verdict): string => speak(toldOf(raft, [crash], nodes, [verdict]).happened, 'en')
  expect(told(broken('durable-before-send', 4_100))).toBe('n2 said yes before its disk had it')
  expect(told(broken('R3', 4_100))).toBe('A promise was broken')
  expect(told(broken('R3', 3_900))).toBe('n3 is down')
  expect(told({ ...broken('R3', 4_100), promised: false })).toBe('n3 is down')
})

test('during a cut the clients on both sides are worth a look', () => {
  const nodes = [seen('n1', 'leader'), seen('n2', 'follower'), seen('n3', 'follower')]
  const cut: TraceEvent = {
    ...at(4000),
    kind: 'injected',
    fault: 'f1',
    faultKind: 'partition',
    targets: ['n1', 'n2', 'n3'],
    text: 'n1 | n2 n3',
  }
  expect(said([cut], nodes)[1]).toMatch(/^Nobody beyond the cut hears n1:/)
  const healed: TraceEvent = {
    ...at(5000),
    kind: 'healed',
    fault: 'f1',
    faultKind: 'partition',
    effect: noEffect,
  }
  expect(said([cut, healed], nodes)[1]).toMatch(/^All nodes are up/)
})

test('a node that waits for a good copy is why nobody leads, until it is whole', () => {
  const noted = (kind: string): TraceEvent => ({ ...at(5000), kind: 'noted', node: 'n1', note: { kind } })
  const nodes = [seen('n1', 'follower'), seen('n2', 'follower'), seen('n3', null)]
  expect(said([noted('repairing')], nodes)[1]).toMatch(/^n1 would rather wait/)
  expect(said([noted('repairing'), noted('whole')], nodes)[1]).toMatch(/^Nobody leads/)
})
