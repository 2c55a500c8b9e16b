/** Circle, square, triangle and diamond around the origin. */
const markerPaths = [
  'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
  'M-4-4h8v8h-8z',
  'M0-5l5 9h-10z',
  'M0-5l5 5-5 5-5-5z',
]
const colorCount = 3

/** The colour and marker of a plot's line. The first twelve combinations are distinct, even without colour. */
export function seriesStyle(index: number): {
  readonly token: string
  readonly color: string
  readonly mark: string
} {
  const token = `series-${(index % colorCount) + 1}`
  return {
    token,
    color: `var(--${token})`,
    mark: markerPaths[index % markerPaths.length]!,
  }
}
