/** Answers "Why?" about the data or, if that was not damaged, about the service: first the mechanism, then the faults. */
import { answeredPeriod } from '../../measure/availability/impact.ts'
import { overlapUs, totalUs, type Span } from '../../measure/availability/spans.ts'
import { dataSuspects, faultsDuring, mainDisruption } from '../../measure/disruption/suspects.ts'
import {
  inferredBlame,
  type Blame,
  type DataRemainder,
  type ServiceRemainder,
} from '../../model/results/blame.ts'
import { injectedBugOf } from '../../model/intervention.ts'
import { outsideChanges } from '../../model/fault.ts'
import { interventionMoves, movesUntil } from '../../moves/move-list.ts'
import { mutantKey } from '../../protocol/contract.ts'
import { sum } from '../../protocol/key-figure.ts'
import { systemProtocol } from '../../protocol/external/system-manifest.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { outsideText } from '../fault-name.ts'
import { lostQuorumTexts } from '../key-figures/crashes.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { blameStatement, type BlameStatement, type Outcome } from './blame-statement.ts'
import { damageRules } from './data-mechanism.ts'
import type { DataAnswer, Mechanism, Result, ServiceAnswer, WhyAnswer } from './result.ts'
import { crashesOf, firstStatement, type Rule } from './rule.ts'
import { seconds } from './service-answer.ts'
import { lostServiceOf, serviceRules } from './service-mechanism.ts'
import { marginOf, survivalRules } from './survival.ts'
import {
  episodeStatement,
  systemDataStatement,
  systemDeathStatement,
  systemServiceStatement,
} from './system-blame.ts'
import { ruleSwitches } from '../rule-switches.ts'

/** A mechanism, with the id of the rule that found it. */
type Chosen = { readonly rule: string; readonly statement: Mechanism } | null

/** These come before the rules about the data and about the service. */
export const rerunRules: readonly Rule<{ run: MeasuredRun; blame: Blame<unknown> }, Mechanism>[] = [
  {
    id: 'injected-bug',
    example: {
      experiment: { mutant: 'keeps-log-in-memory', workload: { kind: 'set' }, faults: crashesOf('all') },
      says: 'Injected bug: Acknowledged entries are kept only in memory',
    },
    apply({ run, blame }) {
      const name = shownBug(run)
      if (name === null || blame.needsBug !== true) return null
      const description = textFor(mutantKey(run.info, name))
      return { cause: 'injected-bug', statements: [textFor('why.bug', { description })] }
    },
  },
]

/** `run` is null if it has not been measured. */
export function whyAnswer(run: MeasuredRun | null, answers: Pick<Result, 'data' | 'service'>): WhyAnswer {
  if (run === null) return unknownAnswer([textFor('why.unknown')])
  const answer = explanation(run, answers)
  // The user may not know that these were faults, so they are stated whether or not they are blamed.
  const facts = outsideChanges.flatMap((change) => {
    const faults = run.measures.faults.filter(({ outside }) => outside === change)
    return faults.length === 0 ? [] : textFor('why.sentence', { text: outsideText('statement', faults) })
  })
  return { ...answer, detail: joined(answer.detail === null ? facts : [answer.detail, ...facts]) }
}

function explanation(run: MeasuredRun, { data, service }: Pick<Result, 'data' | 'service'>): WhyAnswer {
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
  if (diedUs !== undefined)
    return answerOf(null, systemDeathStatement(measures, diedUs), lostQuorumTexts(run))
  if (service.state === 'overloaded')
    return unknownAnswer([textFor('why.unknown'), textFor('why.overloaded'), ...lostQuorumTexts(run)])
  if (service.state === 'unknown')
    return unknownAnswer([lostQuorumTexts(run)[0] ?? textFor('why.unknown'), textFor('why.unmeasured')])
  if (service.state === 'served') return survivalExplanation(run)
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
  const damage = { run, data, blamed: isTested ? blame.sets.flat() : null }
  const mechanism = firstStatement(rerunRules, { run, blame }) ?? firstStatement(damageRules, damage)
  const deletions = run.measures.faults.filter(({ outside }) => outside === 'deleted')
  const isAllDeleted = run.nodes.every((node) => deletions.some(({ targets }) => targets.includes(node)))
  const named = !isTested && isAllDeleted ? { ...blame, sets: [deletions.map(({ fault }) => fault)] } : blame
  const statement = blameStatement(named, outcomeOf, run, { hasMechanism: mechanism !== null })
  const isUnexplained = mechanism === null && statement.state === 'unknown' && blame.needsBug === undefined
  const sentences = isUnexplained ? switchedOffTexts(run, data) : []
  if (sentences.length > 0) return answerOf(null, { ...statement, sentences }, lostQuorumTexts(run))
  // An injected bug that no re-run has tested is a fact, though not a finding.
  const bug = blame.needsBug === undefined ? shownBug(run) : null
  const untested = bug === null ? [] : [textFor('why.bug.untested', { name: bug })]
  return answerOf(mechanism, statement, [...untested, ...lostQuorumTexts(run)])
}

/** The rules that were off at the time of the violation, as facts. */
function switchedOffTexts({ experiment, info, verdicts }: MeasuredRun, data: DataAnswer): CatalogueText[] {
  const atUs = verdicts?.find(({ check }) => check === data.checks[0])?.atUs
  if (atUs === undefined || experiment.secret !== undefined) return []
  const moves = movesUntil(interventionMoves(experiment), atUs - 1)
  const facts = ruleSwitches(info, experiment, moves).flatMap(({ isSwitched, number, title }) =>
    isSwitched && number !== null ? textFor('why.ruleOff', { number, title }) : [],
  )
  return facts.length === 0 ? [] : [...facts, textFor('why.ruleOff.untested')]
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
  const lost = lostServiceOf(run)
  const observed = firstStatement(serviceRules, lost)
  const disruption = observed?.statement.disruption ?? mainDisruption(measures)
  // A statement about the whole period rests on all of its disruptions.
  const described = observed !== null && !observed.statement.disruption ? lost.disruptions : [disruption]
  const suspects = [...new Set(described.flatMap((item) => item?.faults ?? []))]
  const found = measures.serviceBlame
  const blame: Blame<ServiceRemainder> =
    found?.method === 'rerun' ? found : { ...found, ...inferredBlame(suspects) }
  // Outside an outage, effects add up. Faults act together only if no request is missed without any one of them.
  const isNeeded = (id: string): boolean => blame.without?.find(({ fault }) => fault === id)?.missed === 0
  const areSeparate = !isOutage && !blame.sets.flat().every(isNeeded)
  const mechanism = firstStatement(rerunRules, { run, blame }) ?? observed
  const active = faultsDuring(measures, answeredPeriod(measures))
  const statement = blameStatement(blame, outcomeOf, run, {
    hasMechanism: mechanism !== null,
    areSeparate,
    active,
    // A wait counts from its request's start, which can precede its cause.
    harmUs: answeredPeriod(measures).fromUs + 1000 * measures.deadlineMs,
    isSlight: service.state === 'slow' && measures.requests.slow === 1,
  })
  const isStalled = statement.faults.length === 0 && measures.processorWaits !== undefined
  const answer = answerOf(mechanism, statement, [
    ...(mechanism?.rule === 'no-quorum' && coversLostQuorum(service.outage ?? null, run)
      ? []
      : lostQuorumTexts(run)),
    ...(isStalled ? [textFor('why.stalled')] : []),
  ])
  const isKnown = disruption !== undefined && !['unexplained', 'recovery'].includes(disruption.cause)
  return { ...answer, cause: answer.cause ?? (isKnown ? disruption.cause : null) }
}

/** Whether the stated outage has nine tenths of any time in which no operation had a quorum. It begins only when a client asks. */
function coversLostQuorum(outage: Span | null, { measures }: MeasuredRun): boolean {
  const lost = measures.quorum?.filter(({ state }) => state === 'lost') ?? []
  return sum(lost.map((span) => (outage === null ? 0 : overlapUs(span, outage)))) >= 0.9 * totalUs(lost)
}

function survivalExplanation(run: MeasuredRun): WhyAnswer {
  const margin = marginOf(run)
  const lost = lostQuorumTexts(run)
  const key =
    lost.length > 0 ? 'why.unnoticed' : run.measures.faults.length === 0 ? 'why.noFaults' : 'why.nothing'
  const sentences = [...lost, textFor(key)]
  const mechanism = margin && firstStatement(survivalRules, margin)
  return answerOf(mechanism, { state: 'nothing', faults: [], effects: [], sentences })
}

/** Null while a lab keeps the bug secret. */
function shownBug({ experiment, info }: MeasuredRun): string | null {
  const name = injectedBugOf(experiment)
  return name !== null && experiment.secret === undefined && info.names.mutant.includes(name) ? name : null
}

/** The first sentence is the lead, and all others are the detail. */
function answerOf(
  mechanism: Chosen,
  { sentences, ...blame }: BlameStatement,
  notes: readonly CatalogueText[] = [],
): WhyAnswer {
  const [lead, ...rest] = [...(mechanism?.statement.statements ?? []), ...sentences, ...notes].map((text) =>
    textFor('why.sentence', { text }),
  )
  return {
    ...blame,
    rule: mechanism?.rule ?? null,
    cause: mechanism?.statement.cause ?? null,
    lead: lead!,
    detail: joined(rest),
  }
}

function joined(sentences: readonly CatalogueText[]): CatalogueText | null {
  return sentences.length === 0
    ? null
    : sentences.reduce((first, second) => textFor('why.sentences', { first, second }))
}

function unknownAnswer(sentences: readonly CatalogueText[]): WhyAnswer {
  return answerOf(null, { state: 'unknown', faults: [], effects: [], sentences })
}
