/** Turns a valid lab.json into homework, in two stages: the teacher keeps the first, and students get the second. */
import { shownGoals } from '../../../core/lab/events/goal-terms.ts'
import { stateAsMarkdown } from '../../../core/lab/board/given-state.ts'
import { homeworkOptionId } from '../../../core/lab/grading/option-ids.ts'
import type { Lab, LabStep } from '../../../core/lab/lab.ts'
import type { JsonObject } from '../files/lab-migration.ts'
import { keptOf, labFields, stepFields } from './homework-fields.ts'

export interface LabJson extends JsonObject {
  readonly id: string
  readonly title: JsonObject
  readonly steps: readonly JsonObject[]
}

export function without(object: unknown, ...names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object as JsonObject).filter(([name]) => !names.includes(name)))
}

/** The tasks of homework, with their keys. Whatever would point to a key, or needs a solution to be posed, is changed. */
export function keyedHomework(file: LabJson): LabJson {
  const steps = file.steps.map((step) => {
    // A random opening is kept only if the solution still wins after it.
    if (step['kind'] === 'puzzle') return without(step, 'randomMoves')
    return 'options' in step ? withNeutralPosition(withNeutralOptions(step), file.title) : step
  })
  return { ...file, steps }
}

/** Authors list the right option first, or call it "right". */
function withNeutralOptions(step: JsonObject): JsonObject {
  const idOf = (option: unknown): string => homeworkOptionId(step['id'], option)
  const listed = (step['options'] as readonly JsonObject[]).map((option) => ({
    ...option,
    id: idOf(option['id']),
  }))
  const options = step['keepsOrder'] === true ? listed : listed.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const { correct } = step
  // The checker has confirmed the key under the author's ids.
  return {
    ...without(step, 'model'),
    options,
    correct: Array.isArray(correct) ? correct.map(idOf) : idOf(correct),
  }
}

/** A node's decision is the key. A typed state is drawn only if it can occur, which may be the question. */
function withNeutralPosition(step: JsonObject, title: JsonObject): JsonObject {
  if (step['position'] === undefined) return step
  const position = without(step['position'], 'decision')
  const { given, moves = [] } = position as { readonly given?: string[]; readonly moves?: string[] }
  if (given === undefined || moves.length > 0) return { ...step, position }
  const lines = Object.keys(title).map((language) => [language, stateAsMarkdown(given.join('\n'))])
  return { ...without(step, 'position'), picture: Object.fromEntries(lines) }
}

/** `file` comes from `keyedHomework`, and `lab` is what it parses to. `files/sealed-lab.ts` reads the result. */
export function sealedHomework(file: LabJson, lab: Lab): LabJson {
  // An explanation between other steps leaves an empty one, so that the steps keep their numbers.
  const count = file.steps.findLastIndex(({ kind }) => kind !== 'explanation') + 1
  return {
    ...keptOf(file, labFields),
    homework: true,
    id: file.id,
    title: file.title,
    steps: file.steps.slice(0, count).map((spec, index) => sealedStep(spec, lab.steps[index]!)),
  }
}

function sealedStep(spec: JsonObject, step: LabStep): JsonObject {
  const kept = keptOf(withoutHiddenGoals(spec), stepFields[step.kind])
  return { ...kept, ...substitutesOf(spec, step, kept) }
}

/** An opening moment names a goal by its position, so it goes with them. */
function withoutHiddenGoals(spec: JsonObject): JsonObject {
  const name = spec['kind'] === 'puzzle' ? 'goal' : 'checks'
  const goals = (spec[name] ?? []) as readonly (JsonObject & { kind: string })[]
  const shown = shownGoals(goals)
  if (shown.length === goals.length) return spec
  const shows = 'shows' in spec && { shows: without(spec['shows'], 'moment') }
  return { ...spec, ...shows, [name]: shown, hasHiddenGoals: true }
}

/** What a student's app needs, and would otherwise derive from the fields that are left out. */
function substitutesOf(spec: JsonObject, step: LabStep, kept: JsonObject): JsonObject {
  if (step.kind === 'puzzle') return { moveLimit: step.solution.length + step.spareMoves }
  if (step.kind === 'observation') {
    const figures = (kept['figures'] as readonly JsonObject[]).map((figure, index) => ({
      ...figure,
      ...('event' in step.figures[index]! && { isEvent: true }),
    }))
    return { figures }
  }
  if (step.kind === 'experiment' && step.incident === undefined) {
    const { moves, seeds, solved } = step
    return { ...(moves !== undefined && { moves }), ...(seeds && { seeds }), ...(solved && { solved }) }
  }
  return 'options' in spec && Array.isArray(spec['correct']) ? { multiple: true } : {}
}
