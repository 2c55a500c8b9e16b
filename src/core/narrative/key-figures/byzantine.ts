/** Key figures that compare the number of Byzantine nodes with the number that the protocol tolerates. */
import { countFigure, type KeyFigure } from '../../protocol/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const byzantineFigures: FigureSource = {
  figures: byzantineNodes,
}

function byzantineNodes({ info, config, nodes, incidents }: MeasuredRun): readonly KeyFigure[] {
  const faulty = new Set(
    incidents.flatMap((incident) => (incident.kind === 'byzantine' ? incident.nodes : [])),
  )
  if (faulty.size === 0) return []
  const f = Number(config['tolerated']) || info.faultModel.toleratedFailures(nodes.length)
  const stopped = incidents.reduce((max, { atUs }) => {
    const active = incidents.filter((other) => other.atUs <= atUs && atUs < (other.untilUs ?? Infinity))
    const byzantine = new Set(active.flatMap((other) => (other.kind === 'byzantine' ? other.nodes : [])))
    if (byzantine.size < faulty.size) return max
    const down = active.flatMap((other) =>
      other.kind === 'crash' || other.kind === 'pause' ? other.nodes : [],
    )
    return Math.max(max, new Set(down.filter((node) => !faulty.has(node))).size)
  }, 0)
  const model =
    info.faultModel.processes !== 'byzantine'
      ? 'none'
      : faulty.size > f
        ? 'beyond'
        : faulty.size + stopped > f
          ? 'together'
          : 'within'
  const values = { nodes: nodes.length, f, stopped, protocol: info.title }
  return [countFigure('byzantineNodes', faulty.size, `figure.byzantine.${model}`, values)]
}
