/** A line of a step's list of goals, in the user's language. */
export interface Goal {
  readonly state: 'open' | 'met' | 'failed'
  readonly title: string
  /** What the run has shown. */
  readonly detail?: string | undefined
  /** The author's advice, which may contain formulas. */
  readonly help?: string | undefined
}
