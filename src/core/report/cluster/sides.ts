/** Places each group of nodes on a ring of its own. Unlike the stage, a drawing grows downwards until every label fits. */
import { padded, type Box } from '../../diagram/geometry.ts'
import type { Group } from '../../diagram/grouping.ts'
import {
  bareRing,
  reachOf,
  ringLayout,
  type NodePlace,
  type NodeSize,
  type Ring,
} from '../../diagram/ring-layout.ts'
import type { NodeId } from '../../model/identity.ts'

export interface Side extends Group {
  readonly box: Box
  readonly places: ReadonlyMap<NodeId, NodePlace>
}

export const sideGapPx = 16
export const headingLinePx = 16
const growthPx = 16
const heightMax = 1_600

/** Fills the width of `room` with rows of sides. Together they are at least as high as `room`. */
export function placeSides(groups: readonly Group[], room: Box, size: NodeSize, hub?: NodeId): Side[] {
  const columnPx = Math.max(size.label.width, 2 * reachOf(size)) + 10
  const needOf = ({ members: { length } }: Group): number =>
    sideGapPx + Math.max(104, columnPx * (length <= 2 ? 1 : 1 + length / 4))
  const total = (row: readonly Group[]): number => row.reduce((sum, group) => sum + needOf(group), 0)
  const rows: Group[][] = []
  for (const group of groups) {
    const row = rows.at(-1)
    if (row !== undefined && total([...row, group]) <= room.width + sideGapPx) row.push(group)
    else rows.push([group])
  }

  function placeRow(row: readonly Group[], top: number, height: number): Side[] {
    const scale = (room.width + sideGapPx) / total(row)
    const sides: Side[] = []
    for (const [i, group] of row.entries()) {
      const left = room.left + scale * total(row.slice(0, i))
      const box = { left, top, width: scale * needOf(group) - sideGapPx, height }
      const headingPx = headingLinePx * group.heading.lines.length
      const bounds = padded({ ...box, top: top + headingPx, height: height - headingPx }, -4)
      const { members } = group
      const ring: Ring = {
        members,
        box: bounds,
        bounds,
        taken: [],
        clientSide: -1,
        hub: members.length > 2 ? hub : undefined,
      }
      const places =
        height > heightMax || members.length === 0 ? bareRing(ring, size) : ringLayout(ring, size)
      if (places === null) return placeRow(row, top, height + growthPx)
      sides.push({ ...group, box, places })
    }
    return sides
  }

  let { top } = room
  return rows.flatMap((row) => {
    const count = Math.max(...row.map(({ members }) => members.length))
    const sides = placeRow(row, top, Math.max(room.height / rows.length, 76 * Math.sqrt(count)))
    top += sides[0]!.box.height + sideGapPx
    return sides
  })
}
