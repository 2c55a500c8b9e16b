/** Selects the key figures of a run's summary. */
import { isLivenessCheck } from '../../model/results/check-table.ts'
import { settingsHistory } from '../../moves/in-force.ts'
import { interventionMoves } from '../../moves/move-list.ts'
import type { Explanation, KeyFigure } from '../../protocol/_parts/key-figure.ts'
import { completeConfig } from '../../protocol/contract.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'
import { sourcesFor } from './sources.ts'

const figuresMax = 3
const wording = ({ sentence }: KeyFigure): string => JSON.stringify(sentence)

/** The most informative figures of a run. Where two sources report the same quantity, the more specific one is used. */
export function keyFiguresOf(run: MeasuredRun): readonly KeyFigure[] {
  const isUnsafe = run.verdicts?.some(
    ({ check, answer, promised }) => answer === 'illegal' && promised !== false && !isLivenessCheck(check),
  )
  // A figure counts the whole run, so its sentence may not rest on a setting that was switched.
  const configs = settingsHistory(run.experiment, interventionMoves(run.experiment)).map(({ config }) =>
    completeConfig(run.info.configFields, config),
  )
  const others = [...new Map(configs.map((config) => [JSON.stringify(config), config])).values()]
  const figuresOf = (source: FigureSource): readonly KeyFigure[] => {
    const wordings =
      others.length < 2 ? [] : others.map((config) => source.figures({ ...run, config }).map(wording))
    return source
      .figures(run)
      .map((figure) =>
        wordings.every((all) => all.includes(wording(figure))) ? figure : { ...figure, isImplied: true },
      )
  }
  const figures = sourcesFor(run.info)
    .filter(({ isAboutService }) => !(isAboutService && isUnsafe))
    .flatMap(figuresOf)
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
