/** Key figures for the effect of a partition, a slow node or an unreliable network on clients. */
import { textFor } from '../../text/catalogue-text.ts'
import { commaList } from '../name-list.ts'
import { availabilityDuring, latencyMsDuring, workloadEndUs } from '../summary-phases.ts'
import { countFigure, duration, percent, sum, timeFigure, type KeyFigure } from '../../protocol/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const networkFigures: FigureSource = {
  isAboutService: true,
  figures: (run) => [...partition(run), ...slowness(run), ...unreliability(run)],
}

function partition({ measures, incidents }: MeasuredRun): readonly KeyFigure[] {
  const [incident] = incidents
  if (incident?.kind !== 'partition' || incidents.length > 1) return []
  const value = availabilityDuring(measures.series, incident)
  if (value === null) return []
  const text = textFor('figure.partition', { share: percent(value) })
  return [{ name: 'partitionAvailability', value, sentence: text }]
}

function slowness({ info, nodes, measures, incidents, history }: MeasuredRun): readonly KeyFigure[] {
  const [incident] = incidents
  if (incidents.length !== 1 || !['delay', 'slow-node', 'slow-disk'].includes(incident!.kind)) return []
  const { atUs, nodes: slow, leaders } = incident!
  const beforeMs = latencyMsDuring(history(), { atUs: 0, untilUs: atUs })
  const duringMs = latencyMsDuring(history(), { atUs, untilUs: incident!.untilUs ?? workloadEndUs(measures) })
  if (beforeMs === null || duringMs === null) return []
  const isFollower =
    info.family === 'consensus' &&
    nodes.length > 2 &&
    slow.length === 1 &&
    leaders.length === 1 &&
    leaders[0]!.node !== slow[0]
  if (!isFollower && duringMs < 2 * beforeMs) return []
  const values = { before: duration(beforeMs * 1000), node: commaList(slow) }
  const figure = timeFigure(
    'slowLatencyMs',
    duringMs * 1000,
    isFollower ? 'figure.slow.follower' : 'figure.slow',
    values,
  )
  return [figure]
}

function unreliability({ info, measures }: MeasuredRun): readonly KeyFigure[] {
  const total = (name: 'messagesLost' | 'messagesDuplicated' | 'messagesReordered'): number =>
    sum(measures.faults.map(({ effect }) => effect?.[name] ?? 0))
  const lost = total('messagesLost')
  const others = { duplicated: total('messagesDuplicated'), reordered: total('messagesReordered') }
  if (others.duplicated + others.reordered === 0)
    return lost === 0 ? [] : [countFigure('messagesLost', lost, 'figure.dropped')]
  const key = info.sessions ? 'figure.unreliable.sessions' : 'figure.unreliable'
  // If there were other faults and no message was lost, this figure does not explain the run.
  const isIrrelevant =
    lost === 0 && measures.faults.some(({ kind }) => kind !== 'duplicate' && kind !== 'reorder')
  return [{ ...countFigure('messagesLost', lost, key, others), ...(isIrrelevant && { isImplied: true }) }]
}
