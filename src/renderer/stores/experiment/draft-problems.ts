import { configProblem, mutantProblem } from '../../../core/experiment/validation/config-problem.ts'
import { interventionProblem } from '../../../core/experiment/validation/intervention-problem.ts'
import { detectorProblem } from '../../../core/experiment/validation/detector-problem.ts'
import { protectionProblem } from '../../../core/experiment/validation/disk-problem.ts'
import {
  checksProblem,
  experimentProblem,
  kindProblem,
  moveProblem,
  nodesProblem,
} from '../../../core/experiment/validation/experiment-problem.ts'
import { scheduledFaultLabel } from '../../../core/comparison/fault-label.ts'
import { settingTitle } from '../../../core/comparison/setting-label.ts'
import { commaList } from '../../../core/narrative/name-list.ts'
import { currentLanguage, t } from '../../kit/text/text.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { pathAndProblem, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { sitesProblem } from '../../../core/experiment/validation/site-problem.ts'

export interface DraftProblem {
  /** As in an experiment file: `nodes`, `faults[2].target`. */
  readonly path: string
  readonly message: CatalogueText
}

/**
 * Returns every reason why the host would reject the experiment. The host stops at the first problem; the editor marks
 * every field and row.
 */
export function draftProblems(experiment: Experiment, info: ProtocolInfo): readonly DraftProblem[] {
  const { faults, deeds: interventions = [], mutant, storm } = experiment
  const problems = [
    ...withPath(nodesProblem(experiment, info)),
    ...withPath(sitesProblem(experiment, info)),
    ...withPath(mutantProblem(mutant, info)),
    ...withPath(configProblem(experiment, info)),
    ...faults.flatMap((fault, i) => {
      const message = kindProblem(fault.kind, info)
      if (message !== null) return [{ path: `faults[${i}].kind`, message }]
      return withPath(moveProblem(fault, experiment, info), `faults[${i}].`)
    }),
    ...(storm?.kinds ?? []).flatMap((kind) => withPath(kindProblem(kind, info), 'storm')),
    ...interventions.flatMap((intervention, i) =>
      withPath(interventionProblem(intervention, experiment, info), `deeds[${i}].`),
    ),
    ...withPath(checksProblem(experiment, info)),
    ...withPath(detectorProblem(experiment, info)),
    ...withPath(protectionProblem(experiment)),
  ]
  return problems.length > 0 ? problems : withPath(experimentProblem(experiment, info))
}

export function fieldOnPage(path: string): HTMLElement | undefined {
  return [...document.querySelectorAll<HTMLElement>('[data-field]')].find(
    ({ dataset }) => dataset['field'] === path,
  )
}

/** The form's name for the fault or setting at a path. */
export function placeTitle(experiment: Experiment, path: string, field: HTMLElement | undefined): string {
  const fault = experiment.faults[Number(/^faults\[(\d+)\]/.exec(path)?.[1])]
  if (fault !== undefined) return scheduledFaultLabel(fault, experiment, currentLanguage.value)
  if (path.startsWith('storm')) return t('schedule.random')
  if (path.startsWith('deeds')) return t('schedule.interventions')
  return field?.querySelector('label')?.textContent ?? settingTitle(experiment, path, currentLanguage.value)
}

/** Asks the user to correct the values at these paths. */
export function correctionRequest(experiment: Experiment, paths: readonly string[]): string {
  const titles = new Set(paths.map((path) => placeTitle(experiment, path, fieldOnPage(path))))
  return t('editor.correctFirst', { fields: commaList([...titles]) })
}

function withPath(problem: CatalogueText | null, prefix = ''): DraftProblem[] {
  if (problem === null) return []
  const parts = pathAndProblem(problem)
  return [{ path: prefix + (parts?.path ?? ''), message: parts?.problem ?? problem }]
}
