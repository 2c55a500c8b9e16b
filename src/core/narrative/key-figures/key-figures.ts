/** Selects the key figures of a run's summary. */
import { isLivenessCheck } from '../../model/results/check-table.ts'
import type { Explanation, KeyFigure } from '../../protocol/key-figure.ts'
import type { MeasuredRun } from './figure-source.ts'
import { sourcesFor } from './sources.ts'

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

/** The explanations of all figures, shown or not, in order of rank, each with its figure's name. */
export function explanationsOf(run: MeasuredRun): readonly (Explanation & { readonly figure: string })[] {
  return sourcesFor(run.info)
    .flatMap((source) => source.figures(run))
    .flatMap(({ name, explains }) => (explains === undefined ? [] : { ...explains, figure: name }))
}
