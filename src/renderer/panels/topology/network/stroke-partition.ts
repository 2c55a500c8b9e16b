import { distance, interpolate, type Point } from '../../../../core/diagram/geometry.ts'
import { without } from '../../../../core/model/identity.ts'
import type { StrokePartition } from '../../../stores/actions/use-faults.ts'

type Pair = readonly [string, string]

/** Far beyond any screen. */
const farPx = 100_000

/**
 * Interprets a stroke. It splits two groups if it crosses most of the links between them, and would cross the others if
 * it were longer or closed. Otherwise it cuts only the links that it crosses. `sides` are those of the active
 * partitions: the links between them are not drawn, and a stroke may split one of them.
 */
export function partitionFromStroke(
  stroke: readonly Point[],
  positions: ReadonlyMap<string, Point>,
  sides: readonly (readonly string[])[] = [],
): StrokePartition {
  const whole = cutOf(stroke, positions)
  if (whole.kind !== 'links' || sides.length < 2) return whole
  const [cut, ...others] = sides
    .map((side) => cutOf(stroke, new Map([...positions].filter(([node]) => side.includes(node)))))
    .filter(({ kind }) => kind !== 'nothing')
  if (cut === undefined || others.length > 0) return whole
  if (cut.kind !== 'groups') return cut
  const parts = cut.groups.toSorted((a, b) => a.length - b.length).slice(0, -1)
  return { kind: 'groups', groups: [...parts, without([...positions.keys()], parts.flat())] }
}

function cutOf(stroke: readonly Point[], positions: ReadonlyMap<string, Point>): StrokePartition {
  const nodes = [...positions.keys()]
  const links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b): Pair => [a, b]))
  const crossedBy = (line: readonly Point[]): Pair[] =>
    links.filter(([a, b]) => countCrossings(line, positions.get(a)!, positions.get(b)!) % 2 === 1)
  const crossed = crossedBy(stroke)
  if (crossed.length === 0) return { kind: 'nothing' }
  const [first, last] = [stroke[0]!, stroke.at(-1)!]
  const far = farPx / Math.max(1, distance(first, last))
  const longer = [interpolate(last, first, far), ...stroke, interpolate(first, last, far)]
  const splits = [longer, [...stroke, first], stroke].flatMap((line) => {
    const cut = new Set(crossedBy(line))
    const groups = connectedComponents(
      nodes,
      links.filter((link) => !cut.has(link)),
    )
    const isBetween = ([a, b]: Pair): boolean =>
      groups.some((group) => group.includes(a) !== group.includes(b))
    const count = crossed.filter(isBetween).length
    return 2 * count > links.filter(isBetween).length
      ? { groups, count, missed: links.filter(isBetween).length - count }
      : []
  })
  const [best] = splits.sort((a, b) => b.count - a.count || a.missed - b.missed)
  return best === undefined ? { kind: 'links', links: crossed } : { kind: 'groups', groups: best.groups }
}

function countCrossings(stroke: readonly Point[], a: Point, b: Point): number {
  return stroke.slice(1).filter((point, i) => segmentsIntersect(stroke[i]!, point, a, b)).length
}

function segmentsIntersect(a: Point, b: Point, c: Point, d: Point): boolean {
  return isLeftOfLine(a, b, c) !== isLeftOfLine(a, b, d) && isLeftOfLine(c, d, a) !== isLeftOfLine(c, d, b)
}

function isLeftOfLine(a: Point, b: Point, p: Point): boolean {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) > 0
}

/** Returns the connected components of the graph, ordered by their first node. */
function connectedComponents(nodes: readonly string[], links: readonly Pair[]): string[][] {
  const group = new Map(nodes.map((node, i) => [node, i]))
  for (const [a, b] of links) {
    const [target, merged] = [group.get(a)!, group.get(b)!]
    if (target !== merged)
      for (const [node, groupId] of group) if (groupId === merged) group.set(node, target)
  }
  return [...new Set(group.values())].map((groupId) => nodes.filter((node) => group.get(node) === groupId))
}
