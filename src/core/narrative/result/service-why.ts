/**
 * "Why?" about lost service: the sentences of the run's harm, and the faults that were in force in it. Only
 * re-runs call a fault the cause.
 */
import { namedSpanOf } from '../../measure/account/harm.ts'
import { common, isMostlyIn, type Span } from '../../measure/availability/spans.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { stopsAllMessages } from '../../model/results/wait-chain.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { secondsText } from '../../text/seconds.ts'
import { wasSandbox } from '../../workload/workload.ts'
import { faultRoles, faultTitle } from '../fault-name.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { commaList, textList } from '../name-list.ts'
import type { MoveGroup, RunWithMoves } from '../period-moves.ts'
import { faultList, faultsBefore, type BlameStatement } from './blame-statement.ts'
import { ruleFacts, settingFacts } from './harm-facts.ts'
import { harmedPeriods, type HarmedPeriod } from './harmed-periods.ts'
import type { Fact } from './lack-text.ts'
import { actingBefore, interventionSentences, isLasting } from './moves-in-force.ts'
import { periodSentences } from './period-sentence.ts'
import type { ServiceAnswer, WhyAnswer } from './result.ts'
import { serviceBlame } from './service-blame.ts'

/** `events` are all of the run's summary events, from which its periods are numbered. */
export type ExplainedRun = MeasuredRun & Pick<RunWithMoves, 'events'>

export type ServiceWhy = BlameStatement & Pick<WhyAnswer, 'rule' | 'cause' | 'wait' | 'hasMechanism'>

/** More faults or moves than this are counted. */
const namedMax = { faults: 5, moves: 3 }

export function serviceWhy(run: ExplainedRun, service: ServiceAnswer): ServiceWhy {
  const harm = service.harm!
  const [periods, extent] = [harmedPeriods(run, run.endUs), namedSpanOf(harm, run.measures)]
  const period = periods.find(({ isWorst }) => isWorst) ?? { ...harm, moves: [] }
  const recorded = periodSentences(common(period, harm), run, { around: harm })
  const [first] = recorded.facts
  const { bug, statement, circumstances, isTested } = serviceBlame(run, service, first !== undefined)

  // Blame that leaves out the fault which completed the lack is about a milder harm at the same time.
  const lastFault = first?.faults?.at(-1)
  const isBlamed = isTested && (lastFault === undefined || statement.faults.includes(lastFault))
  const isUntouched = run.measures.faults.length === 0 && period.moves.length === 0
  const blame = isBlamed || isUntouched ? statement.sentences : []
  // If the harm needs no fault, what the faults did meanwhile is no part of its story.
  const hasOnlyFaults = run.measures.faults.length > 0 && actingBefore(run, harm.untilUs).length === 0
  const needsNoFault = isBlamed && hasOnlyFaults && statement.state === 'no-fault'
  const facts = recorded.facts.filter(({ cause }) => !needsNoFault || cause === first!.cause)
  const isAside = needsNoFault && recorded.wait?.sources.some(({ obstacle }) => stopsAllMessages(obstacle))
  const { wait, quoted } = isAside ? { wait: null, quoted: [] } : recorded
  const mechanism = [...facts.map(({ text }) => text), ...(bug?.statement.statements ?? [])]
  const inForce = (needsNoFault ? [] : faultsBefore(run, Math.min(period.untilUs, harm.untilUs))).filter(
    ({ fromUs, untilUs }) => fromUs >= period.fromUs || (untilUs ?? Infinity) > period.fromUs,
  )
  const lasting = actingBefore(run, period.fromUs - 1).filter(isLasting)
  // A harm that was under way did not come after the period's moves.
  const isUnderWay = harm.fromUs + 1000 * run.measures.deadlineMs < period.fromUs
  const leads = mechanism.length + blame.length === 0
  const after = isBlamed || isUnderWay ? [] : otherMoves(period, leads)
  // A crash lasts until its node is back, but the move that ended it says so itself.
  const ended = run.measures.faults.filter((one) => one.untilUs === period.fromUs && one.fromUs < one.untilUs)
  const said = isBlamed ? statement.faults : after.length > 0 ? ended.map(({ fault }) => fault) : []
  const unsaid = inForce.filter((report) => !said.includes(report.fault) && !isToldBy(facts, report))
  const place = leads && after.length === 0 ? 'lead' : unsaid.length < inForce.length ? 'also' : 'only'
  const sentences = [
    ...(leads ? after : [...mechanism, ...blame]),
    ...(unsaid.length > 0 ? [textFor('why.inForce', { place, faults: withPeriods(unsaid, run) })] : []),
    ...(leads ? [] : after),
    ...(isBlamed || isUntouched ? [] : interventionSentences(lasting, run)),
    ...quoted,
  ]
  if (sentences.length === 0) sentences.push(textFor('why.unknown'))
  sentences.push(...otherPeriods(periods, extent, run), ...(isBlamed || bug ? [] : ruleFacts(circumstances)))
  if (!wasSandbox(run.experiment)) sentences.push(...settingFacts(circumstances, harm.untilUs, sentences))
  if (statement.faults.length === 0 && run.measures.processorWaits) sentences.push(textFor('why.stalled'))
  return {
    ...statement,
    sentences,
    wait,
    hasMechanism: mechanism.length > 0,
    rule: bug?.rule ?? first?.rule ?? (wait && 'wait'),
    cause: bug?.statement.cause ?? first?.cause ?? null,
  }
}

/** Whether a sentence has already said that the fault's nodes were down, paused or slow. */
function isToldBy(facts: readonly Fact[], { kind, targets }: FaultReport): boolean {
  return facts.some(
    ({ told }) => told?.kinds.includes(kind) && targets.every((node) => told.nodes.includes(node)),
  )
}

/** `the crash of n2 from 2.0 s on, and the wipe of n3 at 4.0 s` */
function withPeriods(reports: readonly FaultReport[], run: ExplainedRun): CatalogueText {
  if (reports.length > namedMax.faults) return faultList(reports, run)
  return textList(
    reports.map((report) => {
      const name = faultTitle([report], faultRoles(run.experiment, run.events, report))
      const [from, until] = [secondsText(report.fromUs, 1), secondsText(report.untilUs ?? 0, 1)]
      const isOpen = (report.untilUs ?? Infinity) >= 1_000_000 * run.experiment.durationSeconds
      const end = isOpen ? 'open' : until === from ? 'instant' : 'closed'
      return textFor('why.inForce.fault', { fault: textFor('fault.the', { name }), from, until, end })
    }),
  )
}

/** The heals, restarts and interventions with which the period began. */
function otherMoves({ moves, fromUs }: MoveGroup, leads: boolean): CatalogueText[] {
  const others = moves.filter(({ fault }) => fault === undefined)
  const values = { place: leads ? 'lead' : 'other', time: secondsText(fromUs, 1) }
  return others.length === 0 ? [] : [textFor('why.after', { ...values, moves: movesText(others) })]
}

/** The losses that began in other periods. Each lasts through the later periods in which it only goes on. */
function otherPeriods(all: readonly HarmedPeriod[], harm: Span, run: ExplainedRun): CatalogueText[] {
  // A request that the next move catches before its deadline is a loss of that move.
  const deadlineUs = 1000 * run.measures.deadlineMs
  const periods = all.filter(({ isWorst, lost, untilUs }) => isWorst || lost.fromUs + deadlineUs <= untilUs)
  const begun = periods.filter((period) => period.isWorst || beginsLoss(period, run.measures))
  const others = begun.filter(({ isWorst, lost }) => !isWorst && !isMostlyIn(lost, harm))
  if (others.length > 1) return [textFor('why.otherPeriods', { count: others.length })]
  if (others.length === 0) return []
  const { number, lost, moves } = others[0]!
  const next = begun.find((one) => one.number > number)?.number ?? Infinity
  const { untilUs } = periods.findLast((one) => one.number < next)!.lost
  const lastUs = lost.fromUs < harm.fromUs ? Math.min(untilUs, harm.fromUs) : untilUs
  const [from, until] = [secondsText(lost.fromUs, 1), secondsText(lastUs, 1)]
  const time = textFor(from === until ? 'why.otherPeriod.at' : 'why.otherPeriod.during', { from, until })
  const named = number === 0 ? textFor('why.otherPeriod.start') : movesText(moves)
  return [textFor('why.otherPeriod', { time, moves: named })]
}

/** Whether all clients were served before its move, or a fault lowered the curve, which it may do a deadline earlier. */
function beginsLoss({ fromUs, untilUs, moves }: HarmedPeriod, { curves, deadlineMs }: Measures): boolean {
  const steps = (curves?.served ?? []).map((step) => ({ atUs: step.fromUs, value: step.value ?? 1 }))
  const falls = steps.filter(({ value }, i) => value < (steps[i - 1]?.value ?? 1))
  if (moves.some(({ fault }) => fault))
    return falls.some(({ atUs }) => fromUs - 1000 * deadlineMs <= atUs && atUs < untilUs)
  return (steps.findLast(({ atUs }) => atUs < fromUs)?.value ?? 1) === 1
}

function movesText(moves: MoveGroup['moves']): CatalogueText | string {
  const names = moves.slice(0, namedMax.moves).map(({ name }) => name())
  const count = moves.length - names.length
  return commaList([...names, ...(count > 0 ? [textFor('steps.name.more', { count })] : [])])
}
