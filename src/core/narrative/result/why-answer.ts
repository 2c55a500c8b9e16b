/** Answers "Why?" about the data or, if that was not damaged, about the service: first the mechanism, then the faults. */
import { dataSuspects, mainDisruption } from '../../measure/disruption/suspects.ts'
import {
  inferredBlame,
  type Blame,
  type DataRemainder,
  type ServiceRemainder,
} from '../../model/results/blame.ts'
import { injectedBugOf } from '../../model/intervention.ts'
import { mutantKey } from '../../protocol/contract.ts'
import { systemProtocol } from '../../protocol/external/system-manifest.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { interventionClause } from '../disruption-rows.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { blameStatement, type BlameStatement, type Outcome } from './blame-statement.ts'
import { dataMechanism } from './data-mechanism.ts'
import type { DataAnswer, Mechanism, Result, ServiceAnswer, WhyAnswer } from './result.ts'
import { seconds } from './service-answer.ts'
import { serviceMechanism } from './service-mechanism.ts'
import {
  episodeStatement,
  systemDataStatement,
  systemDeathStatement,
  systemServiceStatement,
} from './system-blame.ts'

/** `run` is null if it has not been measured. */
export function whyAnswer(
  run: MeasuredRun | null,
  { data, service }: Pick<Result, 'data' | 'service'>,
): WhyAnswer {
  if (run === null) return plainAnswer('unknown', 'why.unknown')
  const { experiment, measures, verdicts } = run
  const isRealSystem = experiment.protocol === systemProtocol
  const episode = episodeStatement(measures, verdicts ?? [])
  if (episode !== null) return answerOf(null, episode)
  if (data.state === 'lost' || data.state === 'wrong') {
    if (!isRealSystem) return dataExplanation(run, data)
    const violatedUs = verdicts?.find(({ check }) => check === data.checks[0])?.atUs ?? Infinity
    return answerOf(null, systemDataStatement(measures, data.state, violatedUs))
  }
  const diedUs = verdicts?.find(({ kind }) => kind === 'node-died')?.atUs
  if (diedUs !== undefined) return answerOf(null, systemDeathStatement(measures, diedUs))
  if (service.state === 'overloaded') return plainAnswer('unknown', 'why.unknown', 'why.overloaded')
  if (service.state === 'unknown') return plainAnswer('unknown', 'why.unknown', 'why.unmeasured')
  if (service.state === 'served') {
    const isFlawless =
      data.state === 'safe' && !data.staleReads && !verdicts?.some((item) => item.answer === 'illegal')
    const key = measures.faults.length === 0 ? 'noFaults' : isFlawless ? 'nothing' : 'nothing.service'
    return plainAnswer('nothing', `why.${key}`)
  }
  return isRealSystem && measures.impact !== null
    ? answerOf(null, systemServiceStatement(measures, measures.impact))
    : serviceExplanation(run, service)
}

function dataExplanation(run: MeasuredRun, data: DataAnswer): WhyAnswer {
  const blame = run.measures.dataBlame ?? inferredBlame(dataSuspects(run.measures))
  const outcomeOf = ({ count }: DataRemainder): Outcome => {
    if (count === 0) return { name: `${data.state}.none`, isGone: true }
    return count < data.count ? { name: 'fewer', values: { count, total: data.count } } : { name: data.state }
  }
  const isTested = blame.method === 'rerun' || blame.twinSeed !== undefined
  const mechanism = bugMechanism(run, blame) ?? dataMechanism(run, data, isTested ? blame.sets.flat() : null)
  const statement = blameStatement(blame, outcomeOf, run, { hasMechanism: mechanism !== null })
  // An injected bug that no re-run has tested is a fact, though not a finding.
  const bug = blame.needsBug === undefined ? shownBug(run) : null
  return answerOf(mechanism, statement, bug === null ? [] : [textFor('why.bug.untested', { name: bug })])
}

function serviceExplanation(run: MeasuredRun, service: ServiceAnswer): WhyAnswer {
  const { measures } = run
  const isOutage = service.state === 'outage' || service.state === 'paused'
  const outcomeOf = ({ outageUs, missed }: ServiceRemainder): Outcome => {
    if (!isOutage)
      return missed === 0
        ? { name: 'missed.none', isGone: true }
        : { name: 'missed', values: { count: missed } }
    if (outageUs > 0) return { name: 'outage', values: { time: seconds(outageUs) } }
    // The re-run's missed requests may belong to an outage at another time.
    return { name: missed === 0 ? 'outage.none' : 'outage.notThen', values: { count: missed }, isGone: true }
  }
  const main = mainDisruption(measures)
  const observed = serviceMechanism(run)
  const found = measures.serviceBlame ?? inferredBlame(main?.faults ?? [])
  const blame: Blame<ServiceRemainder> =
    found.method === 'inferred' && observed !== null ? { ...found, ...inferredBlame(observed.faults) } : found
  // Outside an outage, effects add up. Faults act together only if no request is missed without any one of them.
  const isNeeded = (id: string): boolean => blame.without?.find(({ fault }) => fault === id)?.missed === 0
  const areSeparate = !isOutage && !blame.sets.flat().every(isNeeded)
  const mechanism = bugMechanism(run, blame) ?? observed
  const statement = blameStatement(blame, outcomeOf, run, { hasMechanism: mechanism !== null, areSeparate })
  const intervention = mechanism === null ? main?.evidence.intervention : undefined
  const notes = [
    intervention && textFor('why.intervention', { clause: interventionClause(intervention) }),
    measures.processorWaits && textFor('why.stalled'),
  ].flatMap((note) => (statement.faults.length === 0 && note) || [])
  return answerOf(mechanism, statement, notes)
}

/** The injected bug, if the run without it has no such harm. */
function bugMechanism(run: MeasuredRun, { needsBug }: Pick<Blame<unknown>, 'needsBug'>): Mechanism | null {
  const name = shownBug(run)
  if (name === null || needsBug !== true) return null
  const description = textFor(mutantKey(run.info, name))
  return { cause: 'injected-bug', statements: [textFor('why.bug', { description })] }
}

/** Null while a lab keeps the bug secret. */
function shownBug({ experiment, info }: MeasuredRun): string | null {
  const name = injectedBugOf(experiment)
  return name !== null && experiment.secret === undefined && info.names.mutant.includes(name) ? name : null
}

/** The first sentence is the lead, and all others are the detail. */
function answerOf(
  mechanism: Mechanism | null,
  { sentences, ...blame }: BlameStatement,
  notes: readonly CatalogueText[] = [],
): WhyAnswer {
  const [lead, ...rest] = [...(mechanism?.statements ?? []), ...sentences, ...notes].map((text) =>
    textFor('why.sentence', { text }),
  )
  const detail =
    rest.length === 0 ? null : rest.reduce((first, second) => textFor('why.sentences', { first, second }))
  return { ...blame, cause: mechanism?.cause ?? null, lead: lead!, detail }
}

function plainAnswer(state: WhyAnswer['state'], ...keys: readonly string[]): WhyAnswer {
  return answerOf(null, { state, faults: [], effects: [], sentences: keys.map((key) => textFor(key)) })
}
