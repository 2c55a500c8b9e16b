/** Key figures for leases and sessions that expire while held, and for the fencing tokens that make that harmless. */
import type { LockNote } from '../../protocol/consensus-lock/messages.ts'
import type { LeaseLockNote } from '../../protocol/lease-lock/messages.ts'
import { countFigure, withEvents, notesOf, type KeyFigure } from '../../protocol/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const lockFigures: FigureSource = {
  protocols: ['lease-lock', 'consensus-lock'],
  notes: ['fenced', 'writes', 'spared', 'freed', 'expired', 'sessionLost'],
  figures: (run) => [...fencing(run), ...overlaps(run), ...lostSessions(run)],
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
  return [withEvents(figure, lateWrites.get(first.note.by), first)]
}

function lostSessions(run: MeasuredRun): readonly KeyFigure[] {
  const notes = notesOf<LockNote>(run)
  // Every replica of the lock service reports the same expiry.
  const sessions = new Set(notes('expired').map(({ note }) => note.session))
  if (sessions.size === 0) return []
  const figure = countFigure('expiredSessions', sessions.size, 'figure.sessions')
  return [withEvents(figure, notes('expired')[0], notes('sessionLost')[0])]
}
