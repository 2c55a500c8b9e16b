/** Reads the seeds that a user types, on the command line or in the app. */
import type { SeedRange } from '../core/lab/program.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { UserError } from './user-error.ts'

export interface Seeds {
  /** The first seed. Omitted if only a count was given. */
  readonly first?: number
  readonly count: number
}

/** `100` is a number of seeds, `101..200` an inclusive range. */
export function parseSeeds(text: string): Seeds {
  const [, first, last] = /^(\d+)\s*\.\.\s*(\d+)$/.exec(text.trim()) ?? []
  const count = first === undefined ? Number(text) : Number(last) - Number(first) + 1
  if (!Number.isSafeInteger(count) || count < 1) throw new UserError(textFor('cli.invalidSeeds', { text }))
  return first === undefined ? { count } : { first: Number(first), count }
}

/** One seed, as a range. */
export function parseSeed(text: string): Seeds {
  const first = /^\d+$/.test(text.trim()) ? Number(text) : NaN
  if (!Number.isSafeInteger(first)) throw new UserError(textFor('campaigns.seedOutOfRange', { seed: text }))
  return { first, count: 1 }
}

/** Parses the syntax of `parseSeeds` into a first and a last seed. A count starts at seed 1. */
export function parseSeedBounds(text: string): SeedRange {
  const { first = 1, count } = parseSeeds(text)
  return [first, first + count - 1]
}
