/**
 * The sentences of "Why?" about lost service. They are those of the step that lost most time: the cluster's state and the
 * waits give its mechanism, and re-runs the faults. Without re-runs, the step's moves are named, and no cause is claimed.
 */
import { isBackground } from '../../measure/recovery.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { wasSandbox } from '../../workload/workload.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { nameList } from '../name-list.ts'
import type { RunWithMoves } from '../period-moves.ts'
import { faultsBefore, faultSentences } from './blame-statement.ts'
import { ruleFacts, settingFacts } from './harm-facts.ts'
import { harmedPeriods, worstPeriod, type HarmedPeriod } from './harmed-periods.ts'
import type { ServiceAnswer } from './result.ts'
import { serviceBlame, type ServiceBlame } from './service-blame.ts'
import { movesText, periodSentence, waitText } from './period-sentence.ts'

/** `events` are all of the run's summary events, from which its steps are numbered. */
export type ExplainedRun = MeasuredRun & Pick<RunWithMoves, 'events'>

/** The step that is explained, and what is known about its harm. */
interface Account {
  /** Undefined if only start-up had late requests. */
  readonly step: HarmedPeriod | undefined
  /** The number of the step in which its harm began. */
  readonly origin: number
  readonly decidingFault?: string | undefined
  /** Empty if it is unknown. */
  readonly mechanism: readonly CatalogueText[]
  readonly evidence: readonly CatalogueText[]
}

/** Of more harmed steps than this, only the number is given. */
const numberedMax = 5

export function serviceWhy(
  run: ExplainedRun,
  service: ServiceAnswer,
): { sentences: CatalogueText[]; hasMechanism: boolean; blamed: ServiceBlame } {
  const steps = harmedPeriods(run, run.endUs)
  const period = run.measures.worst!
  const step = worstPeriod(steps, period)
  const reasoned = step === undefined || step.examples.length === 0 ? null : reasonedAccount(run, step)
  const blamed = serviceBlame(run, service, reasoned !== null && reasoned.mechanism.length > 0)
  const account = reasoned ?? observedAccount(run, step, blamed)
  const { origin, decidingFault, mechanism, evidence } = account
  const { bug, statement, harm } = blamed

  const isUntouched = run.measures.faults.length === 0 && !step?.moves.length
  // Blame that leaves out the fault which completed the step's lack is about a milder harm of the same period.
  const isSameHarm = decidingFault === undefined || statement.faults.includes(decidingFault)
  const isBlamed = isUntouched || (blamed.isTested && isSameHarm)
  const faults = isBlamed ? statement.sentences : moveSentences(run, account)
  const others = otherSteps(steps.filter((one) => one !== step && (isBlamed || one.number !== origin)))
  const sentences = [
    ...mechanism,
    ...(bug?.statement.statements ?? []),
    ...faults,
    ...evidence,
    ...others,
    ...(isBlamed || bug ? [] : ruleFacts(harm)),
  ]
  if (!wasSandbox(run.experiment)) sentences.push(...settingFacts(harm, period.untilUs, sentences))
  if (statement.faults.length === 0 && run.measures.processorWaits) sentences.push(textFor('why.stalled'))
  return { sentences, hasMechanism: mechanism.length > 0 || bug !== null, blamed }
}

function reasonedAccount(run: ExplainedRun, step: HarmedPeriod): Account {
  const { lead, sequel, evidence, origin, decidingFault } = periodSentence(step, run)
  return {
    step,
    origin,
    decidingFault,
    mechanism: lead === null ? [] : [lead],
    evidence: [...sequel, ...evidence],
  }
}

/** The cluster's states say what they can about the period of the answer about service. A run of 0.9.0 keeps its wait. */
function observedAccount(
  { measures }: ExplainedRun,
  step: HarmedPeriod | undefined,
  { observed }: ServiceBlame,
): Account {
  const { largestWait, lostTime } = measures
  const evidence = lostTime === undefined && largestWait !== undefined ? [waitText(largestWait)] : []
  return { step, origin: step?.number ?? 0, mechanism: observed?.statement.statements ?? [], evidence }
}

/** Links that outlast a timeout are no move, and belong to no step, so they are named too. */
function moveSentences(run: ExplainedRun, { step, origin, mechanism }: Account): CatalogueText[] {
  const links = faultsBefore(run, 1).filter((report) => isBackground(report, run.measures))
  const group = step?.all[origin]
  const hasMoves = group !== undefined && group.moves.length > 0
  const lead = hasMoves ? textFor('why.late', { number: origin }) : textFor('why.unknown')
  const place = origin === step?.number ? 'own' : 'earlier'
  return [
    ...(mechanism.length === 0 ? [lead] : []),
    ...(hasMoves
      ? [
          textFor('why.step', {
            number: origin,
            moves: movesText(group),
            place: origin === 0 ? 'start' : place,
          }),
        ]
      : []),
    ...faultSentences('why.alsoActive', links, run),
  ]
}

function otherSteps(steps: readonly HarmedPeriod[]): CatalogueText[] {
  const numbers = steps.flatMap(({ number }) => number || [])
  const count = numbers.length
  if (steps.length === 0) return []
  const which =
    steps.length > numberedMax ? 'many' : count === 0 ? 'start' : count < steps.length ? 'both' : 'steps'
  return [
    textFor('why.otherSteps', {
      which,
      numbers: nameList(numbers),
      count: which === 'many' ? steps.length : count,
    }),
  ]
}
