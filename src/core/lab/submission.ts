import type { Experiment } from '../experiment/experiment.ts'
import type { GivenAnswer, LabAnswer } from './answers.ts'
import type { LabCheckItem, LabStep } from './lab.ts'
import type { Sentence } from '../model/sentence.ts'

/** What a learner hands in for a lab: one file of JSON text. Nothing in it is believed that can be looked at again. */
export interface Submission {
  readonly format: 1
  readonly kind: 'faultline-hand-in'
  readonly student: string
  readonly lab: { readonly id: string; readonly hash: string }
  /** ISO 8601, UTC. */
  readonly madeAt: string
  readonly answers: { readonly [step: string]: GivenAnswer }
  readonly runs: { readonly [step: string]: HandedRun }
}

/** A simulated run is its experiment and its seed: whoever grades carries it out again. */
export interface HandedRun {
  readonly id: string
  readonly appVersion: string
  /** The build that recorded the run. A different fingerprint proves tampering only under that same build. */
  readonly protocolVersion: string
  readonly fingerprint: string
  readonly experiment: Experiment
  /** The run file as base64, of a run that cannot happen again because real threads were in it; null: it can. */
  readonly file: string | null
}

/**
 * What became of a run that was handed in. `repeated`: it came out the same again; `changed`: it did not, so somebody changed the
 * file; `live`: that cannot be tried; `other-version`: another build recorded it, and this one produces a different trace.
 */
export type RunProof = 'repeated' | 'changed' | 'live' | 'other-version'

export interface GradedRun {
  readonly id: string
  readonly fingerprint: string
  readonly proof: RunProof
  /** Whether something was done to it by hand, at moments that no two people hit alike. */
  readonly isHandmade: boolean
}

export interface GradedStep {
  readonly step: string
  readonly kind: LabStep['kind']
  readonly passed: boolean
  readonly answer: GivenAnswer | null
  /** Whether the first answer was the right one; null: there is none, or no answer is right or wrong. */
  readonly wasRight: boolean | null
  readonly run: GradedRun | null
  readonly items: readonly LabCheckItem[]
}

export interface SubmissionGrade {
  /** As the teacher knows it. */
  readonly file: string
  readonly student: string
  readonly lab: string
  readonly madeAt: string
  readonly passed: boolean
  readonly steps: readonly GradedStep[]
  /** What a teacher should look at. */
  readonly remarks: readonly Sentence[]
}

/** How a class answered one question. */
export interface ClassQuestion {
  readonly lab: string
  readonly step: string
  /** Who said something before the lab told them anything. */
  readonly count: number
  /** How many of these were right; null where no answer is (a number that was guessed). */
  readonly rightCount: number | null
  /** What they said, most often first. */
  readonly answers: readonly { readonly answer: LabAnswer; readonly count: number }[]
}
