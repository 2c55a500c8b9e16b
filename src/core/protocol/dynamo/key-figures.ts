/** Key figures for overlapping quorums and hinted handoff. */
import type { DynamoNote } from './messages.ts'
import {
  countFigure,
  withEvents,
  notesOf,
  type ProtocolFigures,
  type KeyFigure,
  type FigureRun,
} from '../key-figure.ts'

export const keyFigures: ProtocolFigures = {
  notes: ['hinted', 'handedOff'],
  figures: (run) => [...sloppyQuorums(run), ...hints(run), ...quorums(run)],
}

function hints(run: FigureRun): readonly KeyFigure[] {
  const notes = notesOf<DynamoNote>(run)
  const [hinted, handedOff] = [notes('hinted'), notes('handedOff')]
  if (hinted.length === 0) return []
  const figure = countFigure('hintedWrites', hinted.length, 'figure.hints', { handoffs: handedOff.length })
  return [withEvents(figure, hinted[0], handedOff[0])]
}

/** Reports stale reads despite R + W > N, in a run that used fallback nodes. */
function sloppyQuorums(run: FigureRun): readonly KeyFigure[] {
  const { config, measures } = run
  const when = run.describeCircumstances('staleReads')
  const isOverlapping = Number(config['R']) + Number(config['W']) > Number(config['N'])
  if (when === null || !isOverlapping || notesOf<DynamoNote>(run)('hinted').length === 0) return []
  return [countFigure('staleReads', measures.consistency.staleReads!, 'figure.quorums.sloppy', { when })]
}

/** Sloppy quorums need not overlap, whatever their sizes. */
function quorums({ config, measures }: FigureRun): readonly KeyFigure[] {
  const { staleReads } = measures.consistency
  if (staleReads === null || config['sloppy'] === true) return []
  const sizes = { n: Number(config['N']), r: Number(config['R']), w: Number(config['W']) }
  const isOverlapping = sizes.r + sizes.w > sizes.n
  const key = isOverlapping ? 'figure.quorums.strict' : 'figure.quorums.weak'
  // Overlapping quorums do not explain stale reads.
  if (staleReads > 0 && isOverlapping) return []
  return [countFigure('staleReads', staleReads, key, sizes)]
}
