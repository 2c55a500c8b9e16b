export type Polyline = readonly Point[]

interface Point {
  readonly x: number
  readonly y: number
}

/** Splits a line at its gaps (null) and drops the inner points of level stretches, which are most of a long run. */
export function polylines(points: readonly (Point | null)[]): Polyline[] {
  const lines: Point[][] = []
  for (const [i, point] of points.entries()) {
    if (point === null) continue
    const before = points[i - 1] ?? null
    if (before === null) lines.push([point])
    else if (before.y !== point.y || points[i + 1]?.y !== point.y) lines.at(-1)!.push(point)
  }
  return lines
}
