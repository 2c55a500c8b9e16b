/** Computes facts: the named values of a run that fill the placeholders in a lab's texts. */
import { injectedBugOf } from '../../model/intervention.ts'
import type { Language } from '../../text/language.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { acknowledgedDuring, collectRunData, type LabRunData, type LabRun } from './run-data.ts'
import { blockedMsOf, mainBlockedPeriod } from './blocked-transaction.ts'
import { subjectIn, withCheckedTry } from '../checks/evaluate.ts'
import { evidenceText } from '../checks/evidence.ts'
import type { StudentTask } from '../advice/student-task.ts'
import { mapProse, withoutFormulas } from '../display/formulas.ts'
import { isClose, type LabAnswer } from '../grading/answers.ts'
import { earlierReadings } from '../grading/earlier-figures/earlier-figures.ts'
import type { EstimateStep, Lab, LabStep } from '../lab.ts'
import { mainFault, mainPartition, servedAgainMs, findNextLeader } from './main-fault.ts'
import { labMeasures } from '../../measure/metric-keys.ts'
import { noteKindsFor, quantityOf, formatQuantity, type RunQuantity } from './quantity.ts'
import { joinedReadings, readingsOf } from './readings.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { mutantKey } from '../../protocol/contract.ts'

/** A value from a run. Lists are node names or times; a sentence is rendered in the reader's language. */
export type Fact = number | string | readonly string[] | readonly number[] | CatalogueText | null
export type Facts = { readonly [name: string]: Fact }

/** The facts of a run other than its measures. */
const readers = {
  majority: ({ run }) => Math.floor(run.experiment.nodes / 2) + 1,
  minoritySize: ({ run }) => Math.ceil(run.experiment.nodes / 2) - 1,
  faultNode: (runData) => nonEmptyOrNull(mainFault(runData)?.targets),
  faultAtSeconds: (runData) => seconds(mainFault(runData)?.fromUs),
  faultSeconds: (runData) => {
    const fault = mainFault(runData)
    return fault === null ? null : seconds(fault.untilUs - fault.fromUs)
  },
  newLeader: (runData) => nextLeader(runData)?.node ?? null,
  servedAgainMs: (runData) => {
    const fault = mainFault(runData)
    return fault === null ? null : servedAgainMs(fault, runData)
  },
  smallSide: (runData) => nonEmptyOrNull(mainPartition(runData)?.sides[0]),
  largeSide: (runData) => nonEmptyOrNull(mainPartition(runData)?.sides[1]),
  smallSideServed: (runData) => servedBySide(0, runData),
  largeSideServed: (runData) => servedBySide(1, runData),
  blockedNode: (runData, task) => checkedBlockedPeriod(runData, task)?.node ?? null,
  blockedMs: (runData, task) => {
    const blockedPeriod = checkedBlockedPeriod(runData, task)
    return blockedPeriod === null ? null : blockedMsOf(blockedPeriod)
  },
  blockedTransaction: (runData, task) => checkedBlockedPeriod(runData, task)?.about ?? null,
  evidence: (runData, task) => evidenceText(subjectIn(runData, task)),
  violation: (runData) => firstViolation(runData)?.sentence ?? null,
  violatedCheck: (runData) => firstViolation(runData)?.check ?? null,
  mutant: ({ run }) => {
    const bug = injectedBugOf(run.experiment)
    return bug === null ? null : textFor(mutantKey(protocolInfoOf(run.experiment), bug))
  },
} satisfies { readonly [name: string]: (runData: LabRunData, task: StudentTask) => Fact }

/** Sizing every message would double the time that facts take. A step that needs the size defines a fact for it. */
const measures = labMeasures.filter((measure) => measure !== 'bytesPerOperation')

/** The names of the built-in facts. A fact that does not occur in a run is null. */
export const factNames: readonly string[] = [...Object.keys(readers), ...measures]

/**
 * All facts of a run: the standard ones, and those that its step defines. If the student tried a fault
 * several times, they are about the try that the checks of `task` grade.
 */
export function factsOf(
  run: LabRun,
  stepFacts: { readonly [name: string]: RunQuantity } = {},
  task: StudentTask = { checks: [], experiment: run.experiment },
): Facts {
  const noteKinds = noteKindsFor([...Object.values(stepFacts), ...task.checks])
  const factsIn = (data: LabRunData): Facts => {
    const runData = withCheckedTry(data, task)
    return {
      ...mapValues(readers, (read) => read(runData, task)),
      ...Object.fromEntries(measures.map((measure) => [measure, quantityOf({ measure }, runData)])),
      ...mapValues(stepFacts, (quantity) => quantityOf(quantity, runData)),
    }
  }
  const runData = collectRunData({ ...run, hasFormerMeasures: task.hasFormerMeasures === true }, noteKinds)
  const earlier = earlierReadings(runData)
    .map((read) => read(runData))
    .filter((data) => data !== runData)
  return joinedReadings(factsIn(runData), earlier.map(factsIn))
}

/** The value that an estimate is compared with: of several readings, one to which the guess is close. */
export function measuredFor(step: EstimateStep, guess: LabAnswer | null, facts: Facts): number | null {
  const [, name] = parseFactReference(step.fact)
  const values = readingsOf(facts)
    .map((reading) => reading[name])
    .filter((value) => typeof value === 'number')
  return values.find((value) => typeof guess === 'number' && isClose(step, guess, value)) ?? values[0] ?? null
}

/** Renders a sentence. The caller supplies the catalogue. */
export type TextFormatter = (sentence: CatalogueText, language: Language) => string

/**
 * Fills a text's `{fact}` placeholders from `facts`, and its `{step.fact}` placeholders from `others`. A fact that
 * a run lacks becomes a dash; the placeholder of a missing run stays.
 */
export function fillPlaceholders(
  text: string,
  language: Language,
  {
    facts,
    others,
    format,
  }: { facts: Facts | null; others: { readonly [step: string]: Facts }; format: TextFormatter },
): string {
  const fillPlaceholder = (placeholder: string, reference: string, forms: string | undefined): string => {
    const [step, name] = parseFactReference(reference)
    const runFacts = step === null ? facts : others[step]
    if (runFacts === null || runFacts === undefined) return placeholder
    const value = runFacts[name] ?? null
    // A plural form that agrees with the number: `{count:operation|operations}`.
    if (forms !== undefined) return forms.slice(1).split('|')[value === 1 ? 0 : 1]!
    return factText(value, language, format)
  }
  return mapProse(text, (prose) => prose.replace(placeholderPattern, fillPlaceholder))
}

/** Returns the fact placeholders in a text, as `fact` or `step.fact`. */
export function placeholdersIn(text: string): string[] {
  return [...withoutFormulas(text).matchAll(placeholderPattern)].map((match) => match[1]!)
}

export function factsNamedIn(
  step: LabStep,
  languages: Lab['languages'],
): (readonly [step: string | null, fact: string])[] {
  if (step.kind === 'estimate') return [parseFactReference(step.fact)]
  const defaultStep = step.kind === 'explanation' ? step.about : null
  const explanations = 'options' in step ? step.options.flatMap(({ why }) => why ?? []) : []
  return (step.kind === 'explanation' ? [step.text] : explanations)
    .flatMap((text) => languages.flatMap((language) => placeholdersIn(text[language])))
    .map(parseFactReference)
    .map(([stepId, fact]) => [stepId ?? defaultStep, fact] as const)
}

/** The facts of an experiment step's run that the lab's estimates and texts refer to. */
export function factsUsedBy({ steps, languages }: Lab, experiment: string): string[] {
  const used = steps.flatMap((step) => factsNamedIn(step, languages))
  return [...new Set(used.filter(([step]) => step === experiment).map(([, fact]) => fact))]
}

export function parseFactReference(reference: string): readonly [step: string | null, fact: string] {
  const dot = reference.lastIndexOf('.')
  return dot === -1 ? [null, reference] : [reference.slice(0, dot), reference.slice(dot + 1)]
}

const placeholderPattern = /\{([A-Za-z][\w-]*(?:\.\w+)?)(:\w+\|\w+)?\}/g

function factText(fact: Fact, language: Language, format: TextFormatter): string {
  if (fact === null) return '–'
  if (typeof fact === 'number') return formatQuantity(fact)
  if (typeof fact === 'string') return fact
  if ('key' in fact) return format(fact, language)
  return fact.join(format(textFor('text.listSeparator'), language))
}

function mapValues<T>(
  record: { readonly [name: string]: T },
  make: (value: T) => Fact,
): { readonly [name: string]: Fact } {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, make(value)]))
}

function nonEmptyOrNull(nodes: readonly string[] | undefined): readonly string[] | null {
  return nodes === undefined || nodes.length === 0 ? null : nodes
}

function seconds(timeUs: number | undefined): number | null {
  return timeUs === undefined ? null : Math.round(timeUs / 10_000) / 100
}

function nextLeader(runData: LabRunData): LabRunData['leaderships'][number] | null {
  const fault = mainFault(runData)
  return fault === null ? null : findNextLeader(fault, runData)
}

function servedBySide(side: number, runData: LabRunData): number | null {
  const fault = mainPartition(runData)
  return fault === null ? null : acknowledgedDuring(fault, side, runData).length
}

function checkedBlockedPeriod(
  runData: LabRunData,
  { checks }: StudentTask,
): LabRunData['blockedPeriods'][number] | null {
  return mainBlockedPeriod(runData, checks.find((check) => check.kind === 'blocked')?.minMs ?? 0)
}

function firstViolation({ run }: LabRunData): LabRun['verdicts'][number] | null {
  return run.verdicts.find((verdict) => verdict.answer === 'illegal') ?? null
}
