/** Key figures for damaged rows: their outcome, and which protection made the difference. */
import { protectionOf } from '../../disk/protection.ts'
import { countFigure, type KeyFigure } from '../../protocol/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const diskFigures: FigureSource = {
  figures: damage,
}

/** Worst first. */
const outcomes = ['unnoticed', 'unrepaired', 'repaired', 'mirrored'] as const

function damage(run: MeasuredRun): readonly KeyFigure[] {
  return outcomes.flatMap((outcome) => {
    const count = run.measures.damage?.[outcome] ?? 0
    if (count === 0) return []
    const key = `figure.rows.${variantOf(outcome, run) ?? outcome}`
    return [countFigure(`${outcome}Rows`, count, key)]
  })
}

/** The more specific explanation of an outcome, where the run supports one. */
function variantOf(
  outcome: (typeof outcomes)[number],
  { experiment, nodes, narratedEvents, incidents }: MeasuredRun,
): string | null {
  const { checks, scrubMs } = protectionOf(experiment)
  if (outcome === 'unnoticed') {
    if (incidents.some(({ kind }) => kind === 'lost-sync')) return 'unsynced'
    if (checks === 'none') return nodes.length > 1 ? 'replicated' : 'unchecked'
  }
  if (outcome === 'unrepaired') {
    if (nodes.length === 1) return 'single'
    const damaged = new Set(narratedEvents.flatMap((event) => (event.kind === 'damaged' ? [event.node] : [])))
    if (scrubMs === null && damaged.size === nodes.length) return 'latent'
  }
  const wasScrubbed = narratedEvents.some(
    (event) => event.kind === 'crashed' && event.reason === 'disk.scrubbed',
  )
  return outcome === 'repaired' && wasScrubbed ? 'scrubbed' : null
}
