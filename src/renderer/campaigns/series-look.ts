/** Circle, square, triangle and diamond around the origin. */
const marks = ['M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0', 'M-4-4h8v8h-8z', 'M0-5l5 9h-10z', 'M0-5l5 5-5 5-5-5z']
const colorCount = 3

/** How a line of a plot is told from the others, also without colours: twelve are all different. */
export function seriesLook(place: number): { readonly color: string; readonly mark: string } {
  return { color: `var(--series-${(place % colorCount) + 1})`, mark: marks[place % marks.length]! }
}
