/** Key figures for leases and sessions that expire while held, and for the fencing tokens that make that harmless. */
import { longestOf } from '../../measure/availability/spans.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { mainDisruption } from '../../measure/disruption/suspects.ts'
import { namedSettings } from '../named-settings.ts'
import type { LockNote } from '../../protocol/consensus-lock/messages.ts'
import type { LeaseLockNote } from '../../protocol/lease-lock/messages.ts'
import {
  dataHarms,
  duration,
  explaining,
  countFigure,
  withEvents,
  notesOf,
  type KeyFigure,
} from '../../protocol/_parts/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const lockFigures: FigureSource = {
  protocols: ['lease-lock', 'consensus-lock'],
  notes: ['fenced', 'writes', 'spared', 'freed', 'failedOver', 'expired', 'sessionLost'],
  figures: (run) => [
    ...fencing(run),
    ...overlaps(run),
    ...lostSessions(run),
    ...earlyEnds(run),
    ...abandonedLock(run),
  ],
}

function fencing(run: MeasuredRun): readonly KeyFigure[] {
  const fenced = notesOf<LockNote | LeaseLockNote>(run)('fenced')
  const [first] = fenced
  if (first === undefined) return []
  const { token, highest } = first.note
  const figure = countFigure('fencedRequests', fenced.length, 'figure.fenced', { token, highest })
  return [withEvents(figure, first)]
}

/** A worker writes after its lease has expired, and its release then finds another worker's lease. */
function overlaps(run: MeasuredRun): readonly KeyFigure[] {
  const notes = notesOf<LeaseLockNote>(run)
  const lateWrites = new Map(notes('writes').map((event) => [event.note.owner, event]))
  const releases = [...notes('spared'), ...notes('freed')].filter(
    ({ note }) => note.holder !== null && note.holder !== note.by && lateWrites.has(note.by),
  )
  const [first] = releases
  if (first === undefined) return []
  const key = run.config['variant'] === 'fencing' ? 'figure.overlaps' : 'figure.overlaps.unfenced'
  const figure = countFigure('overlappingHolders', new Set(releases.map(({ note }) => note.by)).size, key)
  const text = textFor(overlapKey(run))
  return [explaining(withEvents(figure, lateWrites.get(first.note.by), first), dataHarms, { text })]
}

/** A lease can also end early, by the store's clock or in a failover, so that its holder never sees that it is late. */
function earlyEnds(run: MeasuredRun): readonly KeyFigure[] {
  if (run.info.id !== 'lease-lock') return []
  const notes = notesOf<LeaseLockNote>(run)
  const failovers = countFigure('storeFailovers', notes('failedOver').length, 'figure.storeFailover')
  const releases = [...notes('spared'), ...notes('freed')].filter(
    ({ note }) => ![null, note.by].includes(note.holder),
  )
  const foreign = countFigure(
    'foreignReleases',
    overlaps(run).length > 0 ? 0 : releases.length,
    overlapKey(run),
  )
  // The next holder may have come and gone before the late write.
  const isUnfenced = run.config['variant'] !== 'fencing' && releases.length === 0
  const late = isUnfenced ? notes('writes').filter(({ note }) => note.lateUs > 0) : []
  const values = { settings: namedSettings(run.info, run.config, 'ttlMs') }
  return [failovers, foreign, countFigure('lateWrites', late.length, 'figure.lateWrites', values)].flatMap(
    (figure) => (figure.value === 0 ? [] : { ...explaining(figure, dataHarms), isImplied: true }),
  )
}

function overlapKey({ config }: MeasuredRun): string {
  return config['variant'] === 'fencing' ? 'figure.overlaps.why' : 'figure.overlaps.unfenced.why'
}

/** The worst wait began when a node stopped, and ended a lease's length later. */
function abandonedLock({ measures, config, narratedEvents }: MeasuredRun): readonly KeyFigure[] {
  const period = longestOf(measures.outages) ?? measures.worst
  const [ttlUs, deadlineUs] = [Number(config['ttlMs']) * 1000, measures.deadlineMs * 1000]
  // A request that lacked a node would not have been served with the lock either.
  if (period === null || !(ttlUs > 2 * deadlineUs) || mainDisruption(measures)?.evidence.role !== undefined)
    return []
  const hasStopped = narratedEvents.some(
    ({ kind, timeUs }) =>
      (kind === 'crashed' || kind === 'paused') &&
      period.fromUs > timeUs - deadlineUs &&
      Math.abs(timeUs + ttlUs - period.untilUs) <= deadlineUs,
  )
  const figure = { name: 'abandonedLockMsMax', value: ttlUs / 1000, sentence: duration(ttlUs) }
  return hasStopped ? [{ ...figure, isImplied: true }] : []
}

function lostSessions(run: MeasuredRun): readonly KeyFigure[] {
  const notes = notesOf<LockNote>(run)
  // Every replica of the lock service reports the same expiry.
  const sessions = new Set(notes('expired').map(({ note }) => note.session))
  if (sessions.size === 0) return []
  const figure = countFigure('expiredSessions', sessions.size, 'figure.sessions')
  return [withEvents(figure, notes('expired')[0], notes('sessionLost')[0])]
}
