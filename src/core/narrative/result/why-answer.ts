/** Answers "Why?" about the data or, if that was not damaged, about the service: first the mechanism, then the faults. */
import { answeredPeriod } from '../../measure/availability/impact.ts'
import { countsAtEnd } from '../../measure/availability/request-counts.ts'
import { overlapUs, totalUs, type Span } from '../../measure/availability/spans.ts'
import { shownOutages } from '../../measure/curves/curve-outages.ts'
import type { InterventionReport } from '../../measure/intervention-log.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { dataSuspects, faultsDuring, mainDisruption } from '../../measure/disruption/suspects.ts'
import {
  inferredBlame,
  type Blame,
  type DataRemainder,
  type ServiceRemainder,
} from '../../model/results/blame.ts'
import { outsideChanges } from '../../model/fault.ts'
import { settingsAt } from '../../moves/in-force.ts'
import { completeConfig, mutantKey } from '../../protocol/contract.ts'
import { sum } from '../../protocol/_parts/key-figure.ts'
import { systemProtocol } from '../../protocol/_external/system-manifest.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { wasSandbox } from '../../workload/workload.ts'
import { periodText } from '../period-text.ts'
import { outsideText } from '../fault-name.ts'
import { lostQuorumTexts } from '../key-figures/crashes.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import {
  blameStatement,
  faultList,
  faultsBefore,
  faultSentences,
  type BlameStatement,
  type Outcome,
} from './blame-statement.ts'
import { damageRules, withMissedWrite } from './data-mechanism.ts'
import { serviceClassOf } from './released-rules.ts'
import type { DataAnswer, Mechanism, Result, ServiceAnswer, WhyAnswer } from './result.ts'
import { crashesOf, firstStatement, type Chosen, type Rule } from './rule.ts'
import { forgivenWait, seconds, serviceAnswer } from './service-answer.ts'
import { lostServiceOf, serviceRules, withLargestWait, type LostService } from './service-mechanism.ts'
import { marginOf, survivalRules } from './survival.ts'
import {
  episodeStatement,
  systemDataStatement,
  systemDeathStatement,
  systemServiceStatement,
} from './system-blame.ts'
import {
  actingBefore,
  interventionSentences,
  isLasting,
  switchedOff,
  switchedOffText,
} from './moves-in-force.ts'
import { hasInterventions } from '../../model/intervention.ts'

/** `rules` were off at its time, or earlier. */
type Harm = {
  readonly run: MeasuredRun
  readonly blame: Blame<unknown>
  readonly rules: ReturnType<typeof switchedOff>
}

const namedSettingsMax = 3

/** These come before the rules about the data and about the service. */
export const rerunRules: readonly Rule<Harm, Mechanism>[] = [
  {
    id: 'injected-bug',
    example: {
      experiment: { mutant: 'keeps-log-in-memory', workload: { kind: 'set' }, faults: crashesOf('all') },
      says: 'Injected bug: Acknowledged entries are kept only in memory',
    },
    apply({ run: { info, experiment }, blame, rules }) {
      const [name] = rules.flatMap(({ change }) => ('mutant' in change! ? change.mutant : []))
      if (name === undefined || blame.needsBug !== true) return null
      const description = textFor(mutantKey(info, name))
      if (name === experiment.mutant && !wasSandbox(experiment))
        return { cause: 'injected-bug', statements: [textFor('why.bug', { description })] }
      const index = rules.findIndex(isBug)
      const statements = rules
        .map(switchedOffText)
        .toSpliced(index + 1, 0, rules[index]!.changeText ?? description)
      return { cause: 'injected-bug', statements }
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
    const violatedUs = verdicts?.find(({ check }) => check === data.checks[0])?.atUs ?? Infinity
    if (!isRealSystem) return dataExplanation(run, data, Math.min(violatedUs, run.endUs))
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

function dataExplanation(run: MeasuredRun, data: DataAnswer, untilUs: number): WhyAnswer {
  const blame = run.measures.dataBlame ?? inferredBlame(dataSuspects(run.measures))
  const outcomeOf = ({ count }: DataRemainder): Outcome => {
    if (count === 0) return { name: `${data.state}.none`, isGone: true }
    return count < data.count ? { name: 'fewer', values: { count, total: data.count } } : { name: data.state }
  }
  const isTested = blame.method === 'rerun' || blame.twinSeed !== undefined
  const damage = { run, data, blamed: isTested ? blame.sets.flat() : null }
  const harm = { run, blame, rules: switchedOff(run, { fromUs: untilUs, untilUs }) }
  const mechanism = withMissedWrite(
    firstStatement(rerunRules, harm) ?? firstStatement(damageRules, damage),
    damage,
  )
  const deletions = run.measures.faults.filter(({ outside }) => outside === 'deleted')
  const isAllDeleted = run.nodes.every((node) => deletions.some(({ targets }) => targets.includes(node)))
  const named = !isTested && isAllDeleted ? { ...blame, sets: [deletions.map(({ fault }) => fault)] } : blame
  const inForce = faultSentences('why.before', faultsBefore(run, untilUs), run)
  const statement = blameStatement(named, outcomeOf, run, {
    hasMechanism: mechanism !== null,
    inForce,
    untilUs,
  })
  if (wasSandbox(run.experiment)) {
    const sentences = [...ruleFacts(harm), ...moveFacts(harm, { fromUs: 0, untilUs }, 'why.before')]
    return answerOf(mechanism, { ...statement, sentences })
  }
  const facts = ruleFacts(harm)
  const isUnexplained = mechanism === null && statement.state === 'unknown' && facts.length > 0
  const sentences = isUnexplained
    ? [...facts, textFor('why.ruleOff.untested'), ...inForce]
    : [...statement.sentences, ...besideTwin(harm), ...facts]
  const settings = settingFacts(harm, untilUs, sentences)
  return answerOf(mechanism, { ...statement, sentences }, [...settings, ...lostQuorumTexts(run)])
}

/** A twin that needs only its links shows that some such damage takes no fault. That clears none of this run's faults. */
function besideTwin({ run, blame }: Harm): CatalogueText[] {
  const faults = faultsBefore(run, run.endUs)
  const isAnyBlamed = faults.some(({ fault }) => blame.sets.flat().includes(fault))
  return blame.twinSeed === undefined || isAnyBlamed ? [] : faultSentences('why.alsoActive', faults, run)
}

const isBug = ({ change }: Harm['rules'][number]): boolean => 'mutant' in change!

/** The switched rules, unless re-runs have confirmed a bug, which states them, or have cleared it. */
function ruleFacts({ rules, blame: { needsBug } }: Harm): CatalogueText[] {
  if (needsBug === true && rules.some(isBug)) return []
  return rules
    .filter((rule) => (isBug(rule) ? needsBug !== false : rule.sinceMs !== null))
    .map(switchedOffText)
}

/** The last changes of settings before that time that `said` lacks. Every re-run keeps them, so none can blame them. */
function settingFacts(
  { run, rules }: Harm,
  untilUs: number,
  said: readonly CatalogueText[],
): CatalogueText[] {
  if (run.experiment.secret !== undefined) return []
  const isSaid = (text: CatalogueText): boolean =>
    said.some((one) => JSON.stringify(one) === JSON.stringify(text))
  const saidRules = rules.filter((rule) => isSaid(switchedOffText(rule)))
  return actingBefore(run, untilUs)
    .filter((one) => one.action.kind === 'configure' && !switchesAny(one, saidRules))
    .slice(-namedSettingsMax)
    .flatMap((one) => interventionSentences([one], run))
    .filter((text) => !isSaid(text))
}

function switchesAny({ action }: InterventionReport, rules: Harm['rules']): boolean {
  const names = rules.flatMap(({ change }) => ('config' in change! ? Object.keys(change.config) : []))
  return action.kind === 'configure' && names.some((name) => name in action.config!)
}

/** The faults and interventions of the span. The last move before it counts too, since its effect may show only later. */
function moveFacts(
  { run, blame, rules }: Harm,
  { fromUs, untilUs }: Span,
  key: string,
  isStated: (report: FaultReport) => boolean = () => false,
): CatalogueText[] {
  const begun = faultsBefore(run, untilUs)
  const active = faultsInForce(run, { fromUs, untilUs })
  const acting = actingBefore(run, untilUs)
  const timesUs = [...begun.map((report) => report.fromUs), ...acting.map(({ atUs }) => atUs)]
  const sinceUs = active.length > 0 ? fromUs : Math.max(0, ...timesUs.filter((atUs) => atUs <= fromUs))
  const interventions = acting
    .filter((one) => !switchesAny(one, rules))
    .filter((one) => isLasting(one) || one.atUs >= sinceUs - 1000 * run.measures.deadlineMs)
  // Without any move, re-runs may have blamed the links.
  const isUntouched = begun.length + rules.length === 0 && !hasInterventions(run.experiment)
  const faults = isUntouched
    ? run.measures.faults.filter(({ fault }) => blame.sets.flat().includes(fault))
    : begun.filter((report) => (report.untilUs ?? Infinity) >= fromUs || report.fromUs === sinceUs)
  const others = interventionSentences(interventions, run)
  if (faults.every(isStated)) return others
  const values = {
    faults: faultList(faults, run),
    period: periodText({ fromUs, untilUs: Math.min(untilUs, run.endUs) }),
  }
  const named = textFor(active.length > 0 || isUntouched ? key : 'why.observed', values)
  return interventions.some(isLasting) ? [...others, named] : [named, ...others]
}

function faultsInForce(run: MeasuredRun, { fromUs, untilUs }: Span): FaultReport[] {
  return faultsBefore(run, untilUs).filter((report) => (report.untilUs ?? Infinity) >= fromUs)
}

/** Whether the mechanism already says of each node of a crash or a pause that it was down or paused. */
function isStatedBy(mechanism: Chosen<Mechanism>, { kind, targets }: FaultReport): boolean {
  if (mechanism === null || (kind !== 'crash' && kind !== 'pause') || targets.length === 0) return false
  const { wait, disruption } = mechanism.statement
  const obstacle = kind === 'crash' ? 'down' : 'paused'
  const stated =
    mechanism.rule === 'needed-node' && wait === undefined
      ? (disruption?.evidence.nodes ?? [])
      : (wait?.sources ?? []).flatMap((source) => (source.obstacle === obstacle ? source.node : []))
  return targets.every((node) => stated.includes(node))
}

type Measured = Pick<MeasuredRun, 'experiment' | 'measures'>

/** The period of the workload whose late requests the answer explains. Null if there is nothing to explain. */
export function explainedPeriod(run: Measured): Span | null {
  const service = serviceAnswer(run)
  if (service.state === 'served' || service.state === 'unknown' || service.state === 'overloaded') return null
  const { fromUs, untilUs } = answeredPeriod(scopeOf(run, service).measures)
  return { fromUs, untilUs: Math.min(untilUs, 1_000_000 * run.experiment.durationSeconds) }
}

interface Scope {
  readonly isOutage: boolean
  readonly outage: ServiceAnswer['outage']
  readonly blamesNothing: boolean
  readonly measures: Measures
}

function scopeOf({ experiment, measures }: Measured, service: ServiceAnswer): Scope {
  const isOutage = service.state === 'outage' || service.state === 'paused'
  const outage = isOutage ? service.outage : undefined
  // The re-runs and the quotations are about the period that cost the requests most, which may be another.
  const isOther = outage !== undefined && overlapUs(outage, answeredPeriod(measures)) === 0
  const blamesNothing = isOther || wasSandbox(experiment)
  return {
    isOutage,
    outage,
    blamesNothing,
    measures: outage && blamesNothing ? aboutOutage(measures, outage) : measures,
  }
}

function serviceExplanation(whole: MeasuredRun, service: ServiceAnswer): WhyAnswer {
  const { isOutage, outage, blamesNothing, measures } = scopeOf(whole, service)
  const run = { ...whole, measures }
  const outcomeOf = ({ outageUs, missed }: ServiceRemainder): Outcome => {
    if (!isOutage)
      return missed === 0
        ? { name: 'missed.none', isGone: true }
        : { name: 'missed', values: { count: missed } }
    if (outageUs > 0) return { name: 'outage', values: { time: seconds(outageUs) } }
    // The re-run's missed requests may belong to an outage at another time.
    return { name: missed === 0 ? 'outage.none' : 'outage.notThen', values: { count: missed }, isGone: true }
  }
  const period = answeredPeriod(measures)
  // A wait counts from its request's start, which can precede its cause.
  const harmUs = period.fromUs + 1000 * measures.deadlineMs
  const config = completeConfig(
    run.info.configFields,
    settingsAt(run.experiment, measures.impact?.untilUs ?? harmUs).config,
  )
  const lost = lostServiceOf({ ...run, config })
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
  const span = {
    fromUs:
      outage?.fromUs ??
      Math.max(
        period.fromUs,
        Math.min(measures.impact?.fromUs ?? Infinity, lost.disruptions[0]?.fromUs ?? 0),
      ),
    untilUs: Math.min(
      period.untilUs,
      Math.max(measures.impact?.untilUs ?? Infinity, ...lost.disruptions.map(({ untilUs }) => untilUs)),
    ),
  }
  const harm = {
    run,
    blame,
    rules: switchedOff(run, span).filter(({ isRestored }) => !isRestored || blame.needsBug),
  }
  const mechanism = withLargestWait(lost, firstStatement(rerunRules, harm) ?? observed)
  const inForce = faultsInForce(run, span)
  const statement = blameStatement(blame, outcomeOf, run, {
    inForce: faultSentences('why.inForce', inForce, run),
    hasMechanism: mechanism !== null,
    areSeparate,
    active: faultsDuring(measures, period),
    harmUs,
    untilUs: span.untilUs,
    needsFault: !isOutage && blame.without?.some(({ missed }) => 2 * missed < countsAtEnd(service).missed),
    isSlight: service.state === 'slow' && countsAtEnd(service).missed === 1,
  })
  const isStalled = statement.faults.length === 0 && measures.processorWaits !== undefined
  // The answer about service counts the requests of every disruption, which the suspects of one do not explain.
  const isInferred = statement.state === 'inferred' && !wasSandbox(run.experiment)
  const rivals = faultsBefore(run, run.endUs).filter(
    ({ fault }) =>
      isInferred &&
      !suspects.includes(fault) &&
      measures.disruptions.some(({ faults }) => faults.includes(fault)),
  )
  const elsewhere = rivals.filter(({ fault }) => !inForce.some((report) => report.fault === fault))
  const sentences =
    blamesNothing || rivals.length > 0
      ? [
          ...(outage && (shownOutages(measures).length > 1 || elsewhere.length > 0)
            ? moveFacts(harm, span, 'why.inForce.dated')
            : moveFacts(
                harm,
                span,
                'why.inForce',
                (report) => rivals.length === 0 && isStatedBy(mechanism, report),
              )),
          ...faultSentences('why.elsewhere', elsewhere, run),
          ...ruleFacts(harm),
        ]
      : statement.sentences
  const answer = answerOf(mechanism, { ...statement, sentences }, [
    ...(wasSandbox(run.experiment) ? [] : settingFacts(harm, span.untilUs, sentences)),
    ...(observed?.rule === 'no-quorum' && (blamesNothing || coversLostQuorum(service.outage ?? null, run))
      ? []
      : lostQuorumTexts(run)),
    ...(isStalled ? [textFor('why.stalled')] : []),
  ])
  return answer.rule === 'injected-bug' ? answer : classified(answer, lost)
}

/** Sets the `rule` and the `cause` of an answer about lost service. */
function classified(answer: WhyAnswer, lost: LostService): WhyAnswer {
  const found = serviceClassOf(lost)
  const disruption = found?.disruption ?? mainDisruption(lost.run.measures)
  const isKnown = disruption !== undefined && !['unexplained', 'recovery'].includes(disruption.cause)
  return {
    ...answer,
    rule: found?.rule ?? answer.rule,
    cause: found?.cause ?? (isKnown ? disruption.cause : null),
  }
}

function aboutOutage(
  { said, ...measures }: Measures,
  outage: NonNullable<ServiceAnswer['outage']>,
): Measures {
  const quotations = said?.quotations.filter(
    ({ timeUs }) => outage.fromUs <= timeUs && timeUs < outage.untilUs,
  )
  return {
    ...measures,
    impact: { clients: [], ...measures.impact, ...outage, kind: 'outage' },
    ...(quotations && { said: { ...said!, quotations } }),
  }
}

/** Whether the stated outage has nine tenths of any time in which no operation had a quorum. It begins only when a client asks. */
function coversLostQuorum(outage: Span | null, { measures }: MeasuredRun): boolean {
  const lost = measures.quorum?.filter(({ state }) => state === 'lost') ?? []
  return sum(lost.map((span) => (outage === null ? 0 : overlapUs(span, outage)))) >= 0.9 * totalUs(lost)
}

function survivalExplanation(run: MeasuredRun): WhyAnswer {
  const margin = marginOf(run)
  const lost = lostQuorumTexts(run)
  const sentences = [...lost, textFor(harmlessKey(run.measures, lost.length > 0))]
  const mechanism = margin && firstStatement(survivalRules, margin)
  return answerOf(mechanism, { state: 'nothing', faults: [], effects: [], sentences })
}

/** The message for a run that missed no deadline. It claims no more than that, unless nothing else happened. */
function harmlessKey(measures: Measures, hasLostQuorum: boolean): string {
  if (measures.faults.length === 0 && !hasLostQuorum) return 'why.noFaults'
  if (forgivenWait(measures) !== null) return 'why.withinDeadline'
  if (hasLostQuorum) return 'why.unnoticed'
  const endsDown = measures.quorum?.at(-1)?.state === 'lost'
  return endsDown || shownOutages(measures).length > 0 ? 'why.unfelt' : 'why.nothing'
}

/** The first sentence is the lead, and all others are the detail. */
function answerOf(
  mechanism: Chosen<Mechanism>,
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
    wait: mechanism?.statement.wait ?? null,
    lead: lead ?? textFor('system.why.none'),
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
