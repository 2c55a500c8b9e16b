import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { chooseSides } from '../../../src/core/fault/partition.ts'
import { scopeOf } from '../../../src/core/fault/scope.ts'
import type { FaultAction } from '../../../src/core/model/fault.ts'

const fiveNodes = ['n1', 'n2', 'n3', 'n4', 'n5']
const homeNodes = new Map([
  ['c1', 'n1'],
  ['c2', 'n2'],
])

function blockedLinks(
  partition: Partial<FaultAction & { kind: 'partition' }>,
  targets: string[] = [],
  nodes = fiveNodes,
): Set<string> {
  const action = { kind: 'partition', shape: 'halves', ...partition } as FaultAction & { kind: 'partition' }
  const cluster = nodes.map((node) => ({ node, up: true, leads: false, epoch: 0, isBackup: false }))
  const sides = chooseSides(action, targets, cluster, prng(1, 'test'), [])
  const topology = { nodes, homes: homeNodes, sites: [] }
  return new Set(scopeOf({ kind: 'partition', action, targets, sides }, topology).links)
}

/** Returns, for each node, the number of nodes it can exchange messages with, including itself. */
function reachableCounts(links: Set<string>, nodes: string[]): number[] {
  return nodes.map((a) => nodes.filter((b) => !links.has(`${a}>${b}`) && !links.has(`${b}>${a}`)).length)
}

describe('a partition', () => {
  test('into halves separates a majority from a minority', () => {
    expect(reachableCounts(blockedLinks({ shape: 'halves' }), fiveNodes).sort()).toEqual([2, 2, 3, 3, 3])
    expect(
      reachableCounts(blockedLinks({ shape: 'halves' }, [], ['n1', 'n2', 'n3', 'n4']), [
        'n1',
        'n2',
        'n3',
        'n4',
      ]).sort(),
    ).toEqual([1, 3, 3, 3])
  })

  test("that isolates a node blocks only that node's links, in both directions", () => {
    const links = blockedLinks({ shape: 'isolate' }, ['n3'])
    expect(links.size).toBe(8)
    expect(reachableCounts(links, fiveNodes)).toEqual([4, 4, 1, 4, 4])
  })

  test('that is one-way blocks messages to the target but not from it', () => {
    expect([...blockedLinks({ shape: 'one-way' }, ['n2'])].sort()).toEqual([
      'n1>n2',
      'n3>n2',
      'n4>n2',
      'n5>n2',
    ])
  })

  test('with a bridge lets exactly one node talk to both sides', () => {
    expect(reachableCounts(blockedLinks({ shape: 'bridge' }), fiveNodes)).toEqual([3, 3, 5, 3, 3])
  })

  test.each([3, 4, 5, 6, 7])(
    'as a ring of %i gives every node a majority and no two nodes the same one',
    (count) => {
      const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`)
      const links = blockedLinks({ shape: 'ring' }, [], nodes)
      const seen = nodes.map((a) => nodes.filter((b) => !links.has(`${a}>${b}`)).join())
      for (const group of seen) expect(group.split(',').length).toBeGreaterThan(count / 2)
      if (count > 4) expect(new Set(seen).size).toBe(count)
    },
  )

  test('with explicit groups follows them and isolates unlisted nodes', () => {
    const links = blockedLinks({
      shape: 'groups',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4'],
      ],
    })
    expect(reachableCounts(links, fiveNodes)).toEqual([2, 2, 2, 2, 1])
  })

  test("confines clients to their home node's side only with clients: home", () => {
    const groups = [['n1'], ['n2', 'n3', 'n4', 'n5']]
    expect(blockedLinks({ shape: 'groups', groups }).has('c1>n2')).toBe(false)
    const home = blockedLinks({ shape: 'groups', groups, clients: 'home' })
    expect(home.has('c1>n2')).toBe(true)
    expect(home.has('n2>c1')).toBe(true)
    expect(home.has('c1>n1')).toBe(false)
    expect(home.has('c2>n3')).toBe(false)
  })
})

test('a link target names one link both ways, one way, all links, or all of a node', () => {
  const linksOf = (links: string, targets: string[], nodes: string[]): string[] => [
    ...scopeOf(
      { kind: 'loss', action: { kind: 'loss', links, probability: 1 }, targets, sides: [] },
      { nodes, homes: homeNodes, sites: [] },
    ).links,
  ]
  expect(linksOf('n1-n2', [], fiveNodes).sort()).toEqual(['n1>n2', 'n2>n1'])
  expect(linksOf('n1>n2', [], fiveNodes)).toEqual(['n1>n2'])
  expect(linksOf('all', [], fiveNodes)).toHaveLength(20)
  expect(linksOf('leader', ['n4'], fiveNodes)).toHaveLength(8)
  expect(linksOf('n9-n8', [], fiveNodes)).toEqual([])
})
