/** Key figures for the accuracy and speed of a failure detector. */
import { detectorNotes, opinionIn } from '../../detect/note.ts'
import { isDetectorNote } from '../../detect/explain.ts'
import { findFaultKind } from '../../fault/kinds/index.ts'
import type { NodeId } from '../../model/identity.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { nameList } from '../name-list.ts'
import { countFigure, withEvents, sum, timeFigure, type KeyFigure } from '../../protocol/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const detectionFigures: FigureSource = {
  notes: Object.keys(detectorNotes),
  figures: detection,
}

/** One node starts to suspect another. */
interface SuspicionStart {
  readonly event: TraceEvent
  /** The time at which the suspected node crashed; null if it is up, so that the suspicion is false. */
  readonly crashedUs: number | null
  readonly isPaused: boolean
  readonly observer: NodeId
  readonly peer: NodeId
  /** No other node suspected that peer yet. */
  readonly isFirst: boolean
}

function detection({ experiment, config, narratedEvents, incidents }: MeasuredRun): readonly KeyFigure[] {
  const kind = config['detector'] ?? experiment.detector?.kind
  if (kind === undefined || experiment.recording === 'light') return []
  const suspicions = suspicionsOf(narratedEvents)
  const falseSuspicions = suspicions.filter(({ crashedUs }) => crashedUs === null)
  const paused = falseSuspicions.filter(({ isPaused }) => isPaused).length
  const slow = incidents.flatMap((incident) => (incident.kind === 'slow-node' ? incident.nodes : []))
  const rounds = falseSuspicions.filter(({ isFirst, peer }) => isFirst && !slow.includes(peer))
  const raisedBySlowCount = rounds.filter(({ observer }) => slow.includes(observer)).length
  // The detector's handling of faulty links is mentioned only if there was a network fault.
  const hasBadLinks = narratedEvents.some(
    (event) => event.kind === 'injected' && findFaultKind(event.faultKind)?.group === 'network',
  )
  const defaultKey =
    hasBadLinks && (falseSuspicions.length > 0 || kind !== 'heartbeat')
      ? `figure.suspicions.${kind}`
      : 'figure.suspicions'
  const key =
    paused > 0
      ? 'figure.suspicions.paused'
      : 2 * raisedBySlowCount > rounds.length
        ? 'figure.suspicions.slow'
        : defaultKey
  const accuracy = countFigure('falseSuspicions', falseSuspicions.length, key, {
    paused,
    own: raisedBySlowCount,
    rounds: rounds.length,
    node: nameList([...new Set(slow)]),
  })
  return [withEvents(accuracy, falseSuspicions[0]?.event), ...detectionTime(suspicions)]
}

function detectionTime(suspicions: readonly SuspicionStart[]): readonly KeyFigure[] {
  const correct = suspicions.filter(({ crashedUs }) => crashedUs !== null)
  if (correct.length === 0) return []
  const meanUs = sum(correct.map(({ event, crashedUs }) => event.timeUs - crashedUs!)) / correct.length
  return [{ ...timeFigure('detectionMsMean', meanUs, 'figure.detection'), events: [correct[0]!.event] }]
}

function suspicionsOf(narratedEvents: readonly TraceEvent[]): readonly SuspicionStart[] {
  const crashedUs = new Map<NodeId, number>()
  const paused = new Set<NodeId>()
  const suspectsOf = new Map<NodeId, Set<NodeId>>()
  const suspicions: SuspicionStart[] = []
  for (const event of narratedEvents) {
    if (event.kind === 'crashed') crashedUs.set(event.node, event.timeUs)
    if (event.kind === 'paused') paused.add(event.node)
    if (event.kind === 'resumed' || event.kind === 'crashed') paused.delete(event.node)
    if (event.kind === 'started') {
      crashedUs.delete(event.node)
      suspectsOf.set(event.node, new Set())
    }
    if (event.kind !== 'noted' || !isDetectorNote(event.note)) continue
    const opinion = opinionIn(event.note)
    const suspects = suspectsOf.get(event.node)
    if (opinion === null || suspects === undefined) continue
    const { peer, state } = opinion
    if (state === 'alive') suspects.delete(peer)
    else if (!suspects.has(peer)) {
      const isFirst = ![...suspectsOf.values()].some((others) => others.has(peer))
      suspects.add(peer)
      suspicions.push({
        event,
        observer: event.node,
        peer,
        isFirst,
        crashedUs: crashedUs.get(peer) ?? null,
        isPaused: paused.has(peer),
      })
    }
  }
  return suspicions
}
