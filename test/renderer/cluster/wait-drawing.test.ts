import { expect, test } from 'vitest'
import { boxAround, distance, intersects } from '../../../src/core/diagram/geometry.ts'
import { noHeading } from '../../../src/core/diagram/grouping.ts'
import { stageLayout } from '../../../src/core/diagram/stage-layout.ts'
import { clientIds, nodeIds } from '../../../src/core/model/identity.ts'
import type { ChainStep, Obstacle } from '../../../src/core/model/results/wait-chain.ts'
import { withOwnClientNamed } from '../../../src/core/narrative/own-client-name.ts'
import { textFor, verbatim } from '../../../src/core/text/catalogue-text.ts'
import { chainSentences, splitAt } from '../../../src/renderer/panels/cluster/heading-parts.ts'
import { wallButtonBoxes } from '../../../src/renderer/panels/topology/nodes/node-parts.ts'
import {
  crossRadiusPx,
  waitArrows,
  waitLegs,
} from '../../../src/renderer/panels/topology/waits/wait-arrows.ts'
import { plainStage } from '../../unit/diagram/plain-stage.ts'

const step = (node: string, sources: readonly string[], obstacle: Obstacle | null = null): ChainStep => ({
  node,
  kind: 'any',
  text: verbatim(`${node} waits`),
  count: null,
  rule: null,
  sources: sources.map((source) => ({ node: source, obstacle })),
})

test.for([
  ['one wait', [step('n1', ['n2', 'n3'], 'down')], 'c1>n1 n1>n2! n1>n3!'],
  ['a wait for a waiting node', [step('n1', ['n2', 'n3']), step('n3', ['n4'], 'down')], 'c1>n1 n1>n3 n3>n4!'],
  ['a wait for a lock of the same node', [step('n1', []), step('n1', ['n2'])], 'c1>n1 n1>n2'],
  ['a wait for the node’s own disk', [step('n1', ['n1'], 'slow-disk')], 'c1>n1'],
  ['the client’s own wait', [step('c1', ['n2'], 'paused')], 'c1>n2!'],
  ['a client that backs off', [step('c1', [])], ''],
] as const)('the legs of %s follow its chain', ([, chain, expected]) => {
  const legs = waitLegs('c1', chain).map(({ from, to, obstacle }) => `${from}>${to}${obstacle ? '!' : ''}`)
  expect(legs.join(' ')).toBe(expected)
})

test.for([
  [5, 3],
  [20, 64],
] as const)(
  'with %i nodes and %i clients, one arrow stops at the wall, clear of Heal',
  ([count, clientCount]) => {
    const [ids, clients] = [nodeIds(count), clientIds(clientCount)]
    const [near, far] = [ids.slice(0, 2), ids.slice(2)]
    const groups = [
      { members: near, heading: noHeading, clients },
      { members: far, heading: noHeading },
    ]
    const grouping = { groups, links: [], heading: noHeading }
    const layout = stageLayout(plainStage(count, { clients, grouping }), 835, 315)
    const buttons = wallButtonBoxes(layout)
    const arrows = waitArrows(waitLegs('c1', [step('n1', far, 'partition')]), layout, buttons)
    const [toNode, toWall, ...others] = arrows.filter(({ isBeyond }) => !isBeyond)
    expect([toNode!.cross, toWall!.cross?.x, others]).toEqual([null, layout.walls[0]!.left, []])
    expect(intersects(boxAround(toWall!.cross!, crossRadiusPx), buttons[0]!)).toBe(false)
    expect(arrows.filter(({ isBeyond }) => isBeyond).map(({ legs }) => legs[0]!.to)).toEqual(far)
  },
)

test.for([
  ['down', 'at the source'],
  ['message-loss', 'on the link'],
  ['slow-link', 'nowhere'],
  [null, 'nowhere'],
] as const)('the obstacle %s stops an arrow %s', ([obstacle, expected]) => {
  const layout = stageLayout(plainStage(3), 835, 315)
  const { cross } = waitArrows([{ from: 'n1', to: 'n2', obstacle }], layout, [])[0]!
  const isAtSource = cross !== null && distance(cross, layout.places.get('n2')!) < 2 * layout.size.radius
  const place = isAtSource ? 'at the source' : 'on the link'
  expect(cross === null ? 'nowhere' : place).toBe(expected)
})

test('a chain of five waits is shortened in its middle, and keeps its obstacle', () => {
  const chain = [...['n1', 'n2', 'n3', 'n4'].map((node) => step(node, [])), step('n5', ['n6'], 'down')]
  expect(chainSentences(chain)).toEqual([
    'n1 waits; n2 waits; n3 waits; n4 waits; n5 waits: n6 is down.',
    'n1 waits; …; n5 waits: n6 is down.',
    '…; n5 waits: n6 is down.',
  ])
})

test.for([
  ['u1', 'Your client'],
  ['c1', 'c1'],
] as const)('the heading calls %s “%s”', ([client, name]) => {
  const text = textFor('why.chain.client.asks', { client, node: 'n1' })
  expect(chainSentences([{ ...step(client, []), text }])).toEqual([
    `${name} has asked n1, and has no answer.`,
  ])
})

test('a request of 500 characters is abridged, so that the title keeps its end', () => {
  const request = `write x "${'1.6 s'.repeat(100)}"`
  const parts = splitAt(`c1’s ${request} has waited 1.6 s`, [
    { text: request, tone: 'request' },
    { text: '1.6 s', tone: 'wait' },
  ])
  expect(parts.map(({ text }) => text).join('|')).toBe(`c1’s |${request.slice(0, 48)}…| has waited |1.6 s|`)
})

test('the user’s clients are named in each value that may hold a client, and in no other', () => {
  const text = textFor('linearizable.went-back', { reader: 'u4', other: 'c1' })
  expect(withOwnClientNamed(text, () => true).values).toEqual({
    reader: textFor('clients.yours'),
    other: 'c1',
  })
  const onKey = textFor('linearizable.went-back', { reader: 'u4', key: 'u4' })
  expect(withOwnClientNamed(onKey).values).toEqual({ reader: textFor('clients.yours'), key: 'u4' })
})
