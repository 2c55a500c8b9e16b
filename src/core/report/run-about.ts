import type { RunMoment } from '../replay/segment.ts'

/** The user's description of a run: its author and purpose. Empty strings are unset. */
export interface RunAbout {
  readonly author: string
  readonly question: string
  readonly prediction: string
  readonly conclusion: string
}

/** In display order, which is also their order in a run file. */
export const aboutFields = [
  'author',
  'question',
  'prediction',
  'conclusion',
] as const satisfies readonly (keyof RunAbout)[]

export const emptyRunAbout: RunAbout = { author: '', question: '', prediction: '', conclusion: '' }

/** All that an author writes for a report. */
export interface AuthorText {
  readonly about: RunAbout
  readonly notes: string
}

/** A moment that the author has chosen as a figure of the report. */
export interface ChosenMoment extends RunMoment {
  /** The heading that Cluster showed, unless the author has reworded it. */
  readonly caption: string
}

export const chosenMomentsMax = 6
