import type { WebContents } from 'electron'

export type ZoomDirection = 'in' | 'out' | 'reset'

/** The steps that browsers offer. */
const factors = [0.5, 0.67, 0.75, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3]
/** Chromium stores a factor as its logarithm, so it does not come back exactly. */
const tolerance = 0.005

export function zoom(
  page: Pick<WebContents, 'getZoomFactor' | 'setZoomFactor'>,
  direction: ZoomDirection,
): void {
  const current = page.getZoomFactor()
  const next = {
    in: factors.find((factor) => factor > current + tolerance),
    out: factors.findLast((factor) => factor < current - tolerance),
    reset: 1,
  }[direction]
  if (next !== undefined) page.setZoomFactor(next)
}
