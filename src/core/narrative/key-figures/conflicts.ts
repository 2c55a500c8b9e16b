/** Key figures for concurrent writes, which are discarded, merged or kept as siblings. */
import { textFor } from '../../text/catalogue-text.ts'
import type { Json } from '../../base/json.ts'
import type { MultiPrimaryNote } from '../../protocol/multi-primary/messages.ts'
import { nameList } from '../name-list.ts'
import { describeLoss } from './anomalies.ts'
import {
  dataHarms,
  explaining,
  timeFigure,
  countFigure,
  withEvents,
  notesOf,
  type KeyFigure,
} from '../../protocol/_parts/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const conflictFigures: FigureSource = {
  protocols: ['multi-primary', 'dynamo'],
  notes: ['overwritten', 'caught-up'],
  figures: (run) => [...siblings(run), ...overwrites(run), ...resolution(run), ...lag(run)],
}

function siblings({ experiment, history }: MeasuredRun): readonly KeyFigure[] {
  if (experiment.workload.kind !== 'siblings') return []
  const sizes = history()
    .filter(({ operation, outcome }) => operation.f === 'read-siblings' && outcome === 'ok')
    .map(({ value }) => (value as { readonly values?: readonly Json[] } | null)?.values?.length ?? 0)
    .filter((size) => size > 1)
  if (sizes.length === 0) return []
  return [
    countFigure('siblingReads', sizes.length, 'figure.siblings', {
      max: sizes.reduce((a, b) => Math.max(a, b)),
    }),
  ]
}

/**
 * Counts the writes that the nodes report as discarded. A register's history cannot show a discarded write once a later
 * write has replaced it.
 */
function overwrites(run: MeasuredRun): readonly KeyFigure[] {
  if (!hasRegisters(run)) return []
  const notes = notesOf<MultiPrimaryNote>(run)('overwritten')
  const skewed = notes.filter(({ note }) => !note.isConcurrent)
  if (notes.length === 0) return []
  if (skewed.length === 0)
    return [
      explaining(
        withEvents(countFigure('overwrittenWrites', notes.length, 'figure.overwritten'), notes[0]),
        dataHarms,
        {
          text: textFor('figure.overwritten.why'),
          isByDesign: true,
        },
      ),
    ]
  const values = {
    skewed: skewed.length,
    nodes: nameList([...new Set(skewed.map(({ node }) => node))].sort()),
  }
  const figure = countFigure('overwrittenWrites', notes.length, 'figure.overwritten.skewed', values)
  const isMostlySkew = 2 * skewed.length > notes.length
  const text = textFor(isMostlySkew ? 'figure.overwritten.skewed.why' : 'figure.overwritten.why')
  return [explaining(withEvents(figure, skewed[0]), dataHarms, { text, isByDesign: true })]
}

function hasRegisters({ experiment: { workload } }: MeasuredRun): boolean {
  return workload.kind === 'register' || workload.kind === 'kv'
}

function resolution(run: MeasuredRun): readonly KeyFigure[] {
  const { lostWrites } = run.measures.consistency
  const method = run.config['resolution']
  if (lostWrites === null || (method !== 'crdt' && method !== 'last-writer-wins')) return []
  const events = notesOf(run)(method === 'crdt' ? 'caught-up' : 'overwritten').slice(0, 1)
  const loss = describeLoss(run, lostWrites)
  const figure = countFigure('lostWrites', lostWrites, `figure.resolution.${method}`, { loss })
  // The nodes' own notes explain a register's losses.
  const isDiscarding = method === 'last-writer-wins' && !hasRegisters(run)
  return [
    {
      ...explaining(figure, isDiscarding ? dataHarms : [], {
        text: textFor('figure.overwritten.why'),
        isByDesign: true,
      }),
      events,
      // The history's count says nothing about what was discarded from registers.
      ...(hasRegisters(run) && lostWrites === 0 && { isImplied: true }),
    },
  ]
}

function lag({ info, measures }: MeasuredRun): readonly KeyFigure[] {
  const { staleReads, staleReadAgeMsMax } = measures.consistency
  if (info.id !== 'multi-primary' || !staleReads || staleReadAgeMsMax === null) return []
  const figure = timeFigure('staleReadAgeMsMax', staleReadAgeMsMax * 1000, 'figure.lag')
  return [{ ...explaining(figure, ['wrong'], { isByDesign: true }), isImplied: true }]
}
