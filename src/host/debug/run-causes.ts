/** The causes and consequences of an event of a recorded run. */
import { Refusal } from '../../contract/refusal.ts'
import type { RunCauses } from '../../contract/run.ts'
import { cardOf } from '../../core/protocol/card-of.ts'
import { nodeIdsOf, type NodeId } from '../../core/model/identity.ts'
import { type Language, phrase } from '../../core/model/sentence.ts'
import { Causality, type Followed } from '../../core/debug/replay/causality.ts'
import { divergenceNotice, divergenceOf } from '../../core/debug/replay/divergence.ts'
import type { ProtocolChoice } from '../../core/protocol/contract.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { eventSentences } from '../../core/narrative/event-sentences.ts'
import { speak, wordOf } from '../../core/i18n/speak.ts'
import type { RunFile } from '../recording/run-file.ts'
import { checkMoment, inspectedTo } from './run-moment.ts'
import type { SteppingOptions, WrittenRun } from './replayed-run.ts'

/** The number of events analysed on each side of the given one, a few tenths of a second of work. */
const reach = 25_000
const shownMax = 200

/** Replays the events around `seq` and returns its causes and consequences. */
export async function runCauses(
  file: WrittenRun,
  seq: number,
  options: Pick<SteppingOptions, 'states' | 'signal' | 'onProgress'>,
): Promise<RunCauses> {
  const { length } = file.trace
  if (!Number.isInteger(seq) || seq < 1 || seq > length)
    throw new Refusal(phrase`There is no event ${seq} in this run, expected 1 to ${length}.`)
  const eventAt = (place: number): TraceEvent => file.events(place - 1, 1)[0]!
  const last = Math.min(length, seq + reach)
  const causality = new Causality(nodeIdsOf(file.record.experiment))
  const beside: SteppingOptions['beside'] = {
    fromUs: eventAt(Math.max(1, seq - reach)).timeUs,
    see: (event, current) => causality.see(event, current.causesOf(event)),
  }
  const stepper = await inspectedTo(file, eventAt(last).timeUs, { ...options, beside })
  if (last === length && file.record.durationUs !== undefined) causality.end()
  const event = eventAt(seq)
  const causes = causality.causesOf(seq, shownMax)
  const consequences = causality.consequencesOf(seq, shownMax)
  const types = causality.typesIn([...causes.events, event, ...consequences.events])
  return { event, causes, consequences, types, ...divergenceOf(stepper) }
}

/**
 * The last decision (a role change, a commit or another described note) up to a time, of one node or, for null, of
 * any.
 */
export function lastDecision(file: RunFile, atUs: number, node: NodeId | null): number {
  checkMoment(file, atUs)
  const { events } = file.window({
    fromUs: 0,
    untilUs: atUs,
    nearUs: atUs,
    countMax: 1,
    lanes: ['story'],
    kinds: ['noted'],
    node,
  })
  const last = events.at(-1)
  if (last !== undefined) return last.seq
  const seconds = atUs / 1_000_000
  throw new Refusal(
    node === null
      ? phrase`No node has decided anything up to ${seconds} s.`
      : phrase`${node} has decided nothing up to ${seconds} s.`,
  )
}

/** The result as text, one numbered event per line. */
export function causeLines(
  { event, causes, consequences, types, divergence }: RunCauses,
  experiment: ProtocolChoice,
  language: Language,
): string[] {
  const card = cardOf(experiment)
  const lineOf = (one: TraceEvent): string => {
    const said = eventSentences(one, (note, node) => card.explain(note, node), types)
    return `${one.seq}  ${(one.timeUs / 1_000_000).toFixed(6)} s  ${said.map((sentence) => speak(sentence, language)).join(' · ')}`
  }
  const part = ({ events, isCut }: Followed, some: string, none: string): string[] => [
    wordOf(events.length > 0 || isCut ? some : none, language),
    ...events.map((one) => `  ${lineOf(one)}`),
    ...(isCut ? [`  ${wordOf('restep.cut', language)}`] : []),
  ]
  return [
    ...(divergence === undefined ? [] : [speak(divergenceNotice(divergence, 'causes'), language)]),
    lineOf(event),
    ...part(causes, 'restep.causes', 'restep.causeless'),
    ...part(consequences, 'restep.consequences', 'restep.inconsequential'),
  ]
}
