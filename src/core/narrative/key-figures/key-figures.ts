/** Selects the key figures of a run's summary. */
import { isLivenessCheck } from '../../model/check-table.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import type { FigureSource, KeyFigure, MeasuredRun } from './key-figure.ts'
import { figureSources } from './sources.ts'

const figuresMax = 3

/** The most informative figures of a run. Where two sources report the same quantity, the more specific one is used. */
export function keyFiguresOf(run: MeasuredRun): readonly KeyFigure[] {
  const isUnsafe = run.verdicts?.some(
    ({ check, answer, promised }) => answer === 'illegal' && promised !== false && !isLivenessCheck(check),
  )
  const figures = sourcesFor(run.info)
    .filter(({ isAboutService }) => !(isAboutService && isUnsafe))
    .flatMap((source) => source.figures(run))
    .filter((figure, _, all) => all.find(({ name }) => name === figure.name) === figure)
  const shown = figures.filter(({ isImplied }) => isImplied !== true).slice(0, figuresMax)
  return figures.filter((figure) => figure.isImplied === true || shown.includes(figure))
}

export function sourcesFor({ id }: ProtocolInfo): readonly FigureSource[] {
  return figureSources.filter(({ protocols }) => protocols?.includes(id) ?? true)
}
