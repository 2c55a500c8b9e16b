/**
 * The fields of a lab.json that homework keeps. A field that is not listed as kept never reaches a student, and the
 * compiler asks for a decision on each new one. Submissions name the hash of their handout, so a released entry must stay.
 */
import type { LabFile } from '../../../contract/guard/lab-guard.ts'
import type { JsonObject } from '../files/lab-migration.ts'

type KeyOf<T> = T extends unknown ? keyof T : never
type MemberOf<T, K extends PropertyKey> = T extends unknown ? NonNullable<T[K & keyof T]> : never
type ObjectOf<T> = T extends readonly (infer Item)[] ? Item : Extract<T, object>

/** For each field, whether it is kept whole, or the same for the fields of its object or of each of its items. */
type Fields<T> = { readonly [K in KeyOf<T>]: boolean | Fields<ObjectOf<MemberOf<T, K>>> }

interface AnyFields {
  readonly [field: string]: boolean | AnyFields
}

type StepSpec = LabFile['steps'][number]

export const labFields: Fields<LabFile> = {
  $schema: true,
  format: true,
  id: true,
  title: true,
  subtitle: true,
  systemModel: true,
  summary: true,
  minutes: true,
  needs: true,
  steps: true,
  terms: false,
  belief: false,
  keep: false,
  reading: false,
  yourWay: false,
}

const step = { kind: true, id: true }
const scored = { ...step, points: true }
const illustration = {
  whatHappened: true,
  picture: true,
  sideBySide: true,
  position: { play: true, moves: true, given: true, decision: true },
  comparison: true,
}
const choice = {
  ...scored,
  ...illustration,
  about: true,
  question: true,
  options: { id: true, text: true, why: false },
  correct: false,
  keepsOrder: true,
  modelAnswer: false,
}

export const stepFields: { readonly [Kind in StepSpec['kind']]: Fields<Extract<StepSpec, { kind: Kind }>> } =
  {
    story: { ...step, ...illustration, text: true, typedHistory: true, typedLogs: true },
    play: { ...step, play: true, given: true },
    explanation: {
      ...step,
      text: false,
      about: false,
      atMs: false,
      shows: false,
      whatHappened: false,
      picture: false,
      sideBySide: false,
      position: false,
      comparison: false,
    },
    prediction: choice,
    question: { ...choice, shows: true, partialCredit: true, model: false },
    'short-answer': {
      ...scored,
      question: true,
      about: true,
      shows: true,
      columns: true,
      rows: { label: true, blanks: { id: true, accepted: false } },
      anyOrder: true,
      modelAnswer: false,
    },
    'free-text': { ...scored, ...illustration, question: true, about: true, shows: true, modelAnswer: false },
    number: {
      ...scored,
      question: true,
      unit: true,
      about: true,
      shows: true,
      correct: false,
      tolerance: false,
      hint: false,
      modelAnswer: false,
    },
    estimate: {
      ...scored,
      question: true,
      unit: true,
      picture: true,
      fact: true,
      closeFactor: false,
      theoretical: false,
    },
    history: {
      ...scored,
      question: true,
      model: true,
      hint: true,
      sample: true,
      file: true,
      check: true,
      level: true,
      initial: true,
      correct: false,
      why: false,
      wrongAnswers: false,
    },
    observation: {
      ...scored,
      about: true,
      question: true,
      shows: true,
      hint: true,
      figures: {
        label: true,
        unit: true,
        event: false,
        value: false,
        minus: false,
        per: false,
        times: false,
        tolerance: false,
      },
    },
    programming: {
      ...scored,
      text: true,
      hint: true,
      skeleton: true,
      requirements: true,
      seeds: true,
      generator: true,
      solution: false,
      wrongAttempts: false,
    },
    puzzle: {
      ...scored,
      title: true,
      text: true,
      hints: true,
      experiment: true,
      requests: true,
      automatic: true,
      hidden: true,
      latestOnly: true,
      liars: true,
      waitMs: true,
      opening: true,
      budget: true,
      timers: true,
      tools: true,
      goal: true,
      hasHiddenGoals: true,
      roles: true,
      correct: { question: true, config: false, differsIn: false },
      randomMoves: false,
      spareMoves: false,
      solution: false,
      laterMoves: false,
      why: false,
    },
    experiment: {
      ...scored,
      text: true,
      experiment: true,
      hint: true,
      free: true,
      moves: true,
      quick: true,
      watched: true,
      guarded: true,
      hasHiddenGoals: true,
      perStudent: true,
      seeds: true,
      against: true,
      facts: true,
      secret: true,
      shows: true,
      staging: true,
      checks: {
        kind: true,
        label: true,
        guard: true,
        fault: true,
        target: true,
        side: true,
        count: true,
        minMs: true,
        tables: true,
        check: true,
        answer: true,
        measure: true,
        min: true,
        max: true,
        during: true,
        since: true,
        note: true,
        node: true,
        where: true,
        take: true,
        field: true,
        percentOf: true,
        event: true,
        letters: true,
        nodes: true,
        anyOrder: true,
        lastsFor: true,
        countMax: true,
        occurrence: false,
        hidden: false,
        help: false,
      },
      incident: {
        title: true,
        calledAtMs: true,
        actions: true,
        settings: true,
        gone: true,
        replaceable: true,
        shuffled: true,
        goals: true,
        hints: true,
        causes: false,
        why: false,
        ways: false,
        plays: false,
      },
      solution: false,
      recorded: false,
      wrongAttempts: false,
      advice: false,
    },
  }

/** The kept fields, in the order of the file. */
export function keptOf(object: JsonObject, fields: AnyFields): JsonObject {
  const entries = Object.entries(object).flatMap(([name, value]): [string, unknown][] => {
    const rule = Object.hasOwn(fields, name) && fields[name]!
    if (typeof rule === 'boolean') return rule ? [[name, value]] : []
    const kept = (item: unknown): JsonObject => keptOf(item as JsonObject, rule)
    return [[name, Array.isArray(value) ? value.map(kept) : kept(value)]]
  })
  return Object.fromEntries(entries)
}
