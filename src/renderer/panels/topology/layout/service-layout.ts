/** The layout of Maelstrom's services in the Cluster view: a column at the right edge. */
import type { Point } from '../../../../core/diagram/geometry.ts'

export const serviceColumnPx = 104
const rowPx = 64

export function servicePositions(
  services: readonly string[],
  { width, height }: { readonly width: number; readonly height: number },
): ReadonlyMap<string, Point> {
  const gap = Math.min(rowPx, height / (services.length + 1))
  return new Map(
    services.map((service, row) => [
      service,
      { x: width - serviceColumnPx / 2, y: height / 2 + (row - (services.length - 1) / 2) * gap },
    ]),
  )
}
