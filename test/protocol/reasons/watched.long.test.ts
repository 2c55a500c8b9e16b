import { expect, test } from 'vitest'
import { stormSetup } from '../../../src/core/campaign/storm.ts'
import { isClient } from '../../../src/core/model/identity.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { watched } from '../../../src/core/protocol/_parts/watched.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { languages } from '../../../src/core/text/language.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { messageMark } from '../../../src/core/narrative/message-mark.ts'
import { breadth } from '../../soak.ts'

const untilUs = breadth(600_000, 8_000_000)

function simulate(setup, endUs: number) {
  const events: TraceEvent[] = []
  const simulation = new Simulation(setup, (event) => events.push(event))
  while (simulation.nowUs < endUs && simulation.step());
  return { events, simulation }
}

test.each(protocols)(
  'a watched run of $id has the same trace, and its reasons and messages are readable',
  (protocol) => {
    const setup = stormSetup(protocol, 3)
    const { events, simulation } = simulate({ ...setup, protocol: watched(setup.protocol) }, untilUs)
    expect(JSON.stringify(events)).toBe(JSON.stringify(simulate(setup, untilUs).events))
    const reasons = simulation.watchedView().flatMap(({ activity }) => activity?.reasons ?? [])
    expect(reasons.length > 0).toBe(protocol.guide !== undefined)
    const words = events
      .filter((event) => event.kind === 'sent')
      .filter(({ from, to }) => !isClient(from) && !isClient(to))
      .flatMap((sent) => messageMark(sent, { endUs: null, fate: null }, protocol).words ?? [])
    expect(words.length > 0).toBe(protocol.paraphrase !== undefined)
    const texts = new Map([...words, ...reasons.map(({ text }) => text)].map((text) => [text.key, text]))
    const unreadable = [...texts.values()].filter(
      (text) =>
        !hasMessage(text.key) ||
        languages.some((language) => /undefined|NaN|\{[a-z]+\}/.test(formatText(text, language))),
    )
    expect(unreadable).toEqual([])
    // A protocol that embeds Raft has commands of its own in Raft's entries.
    expect(words.map((text) => JSON.stringify(text)).filter((text) => text.includes('{\\"kind'))).toEqual([])
  },
)

test('the first ring of a Raft cluster empties when its node times out', () => {
  const protocol = watched(protocols.find(({ id }) => id === 'raft')!)
  const setup = { ...stormSetup(protocol, 3), faults: [] }
  const fired = simulate(setup, 500_000).events.find(
    (event) => event.kind === 'fired' && event.timer === 'election',
  )!
  const simulation = new Simulation(setup, () => {})
  const rings = () => simulation.watchedView().map(({ node, activity }) => ({ node, ...activity?.timer }))
  while (rings().some(({ dueUs }) => dueUs === undefined) && simulation.step());
  const [first] = rings().sort((a, b) => a.dueUs! - b.dueUs!)
  expect(fired).toMatchObject({ node: first!.node, timeUs: first!.dueUs })
})

test('a new primary is quoted on its view, and not on the requests that it orders in the same step', () => {
  const protocol = watched(protocols.find(({ id }) => id === 'pbft')!)
  const faults = [{ kind: 'crash', target: 'n1', atMs: 100, untilMs: null }] as const
  let leader: string | undefined
  const simulation = new Simulation({ ...stormSetup(protocol, 3), faults }, (event) => {
    if (event.kind === 'noted' && event.node !== 'n1' && event.note['leads'] === true) leader = event.node
  })
  const hasLeader = () => leader !== undefined
  while (!hasLeader() && simulation.step());
  const { activity } = simulation.watchedView().find(({ node }) => node === leader)!
  expect(activity!.reasons.find(({ rank }) => rank === 'key')!.text.key).toMatch(/beginsView|joins/)
})
