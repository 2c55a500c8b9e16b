/** Shares the width of On disk among its columns. All lengths have one unit. */

const sum = (lengths: readonly number[]): number => lengths.reduce((total, length) => total + length, 0)

/** A column that needs more than its `usual` width takes the empty room first, and then what other columns do not need. */
export function columnWidths(usual: readonly number[], needed: readonly number[], room: number): number[] {
  const lacks = usual.map((width, i) => Math.max(0, needed[i]! - width))
  const slacks = usual.map((width, i) => Math.max(0, width - needed[i]!))
  const empty = Math.max(0, room - sum(usual))
  const given = Math.min(sum(lacks), empty + sum(slacks))
  const taken = Math.max(0, given - empty)
  return usual.map(
    (width, i) => width + (given * lacks[i]!) / (sum(lacks) || 1) - (taken * slacks[i]!) / (sum(slacks) || 1),
  )
}
