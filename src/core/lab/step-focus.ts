/** Derives the subject of an experiment step from its checks, so that no lab has to declare it. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Json } from '../base/json.ts'
import { labMetrics, type LabMeasure } from '../measure/metric-keys.ts'
import { metrics, type MetricName } from '../measure/metrics.ts'
import { serviceCheckKinds, type ExperimentStep, type LabCheck, type LabStep } from './lab.ts'
import type { Quantity } from './quantity.ts'
import { restartChecksOf } from './restart-check.ts'

export type NumberCheck = Extract<LabCheck, { readonly kind: 'measure' | 'noted' | 'ratio' }>

export interface StepFocus {
  readonly isAboutData: boolean
  readonly isAboutService: boolean
  readonly figures: readonly CheckedFigure[]
  /** The step whose run is shown beside this one's, with its number on the screen; null if there is none. */
  readonly baseline: { readonly step: ExperimentStep; readonly number: number } | null
}

export interface CheckedFigure {
  readonly quantity: Quantity
  /** The step's checks of this quantity. None if only a later step compares with it. */
  readonly checks: readonly NumberCheck[]
  readonly hasBaseline: boolean
}

/** These are not in the table of metrics, which gives the topic of all other measures. */
const serviceMeasures: readonly LabMeasure[] = [
  'definitePercent',
  'outageMs',
  'uptimePercent',
  'unavailableKeysPercent',
]
/** A bound on `operations` only ensures a whole run. One on `nodes` would give away the size that the student must find. */
const settingMeasures: readonly LabMeasure[] = ['operations', 'nodes']

export function stepFocus(steps: readonly LabStep[], step: ExperimentStep): StepFocus {
  const experiments = steps.filter((other) => other.kind === 'experiment')
  const { isAboutData, isAboutService } = topicsOf(step)
  const shown = shownChecksOf(step, experiments, isAboutData || isAboutService)
  const quantities = [...new Map(shown.map((check) => [keyOf(check), quantityIn(check)])).values()]
  const baseline = quantities.length === 0 ? undefined : baselineOf(step, experiments, quantities)
  const figures = quantities.map((quantity) => ({
    quantity,
    checks: numberChecksOf(step).filter((check) => keyOf(check) === keyOf(quantity)),
    hasBaseline: baseline !== undefined && (step.against !== null || hasFigure(baseline, quantity)),
  }))
  // A step that only asks for a fault is about all that the fault does.
  const hasNoSubject = !isAboutData && !isAboutService && figures.length === 0
  return {
    isAboutData: isAboutData || hasNoSubject,
    isAboutService: isAboutService || hasNoSubject,
    figures,
    baseline: baseline === undefined ? null : { step: baseline, number: steps.indexOf(baseline) + 1 },
  }
}

function topicsOf(step: ExperimentStep): Pick<StepFocus, 'isAboutData' | 'isAboutService'> {
  const restartsUnderLoad = restartChecksOf(step).length > 0 && !isIdle(step)
  const checksData = (check: LabCheck): boolean =>
    check.kind === 'verdict' || topicOf(check) === 'consistency'
  const checksService = (check: LabCheck): boolean =>
    serviceCheckKinds.includes(check.kind) || topicOf(check) === 'availability'
  return {
    isAboutData: restartsUnderLoad || step.checks.some(checksData),
    isAboutService: restartsUnderLoad || step.checks.some(checksService),
  }
}

/** The checks whose quantities are shown as the step's figures. */
function shownChecksOf(
  step: ExperimentStep,
  experiments: readonly ExperimentStep[],
  hasTopic: boolean,
): NumberCheck[] {
  const own = figureChecksOf(step)
  if (own.length > 0 || hasTopic) return own
  // A step without a subject of its own is the baseline of a later one, or only asks that something happens.
  const comparedLater = experiments
    .filter(({ against }) => against === step.id)
    .flatMap(({ checks }) => checks.filter((check) => check.kind === 'ratio'))
  return comparedLater.length > 0 ? comparedLater : numberChecksOf(step)
}

/** The step that `against` names, or else the nearest earlier one that checks one of these quantities. */
function baselineOf(
  step: ExperimentStep,
  experiments: readonly ExperimentStep[],
  quantities: readonly Quantity[],
): ExperimentStep | undefined {
  const position = experiments.findIndex(({ id }) => id === step.id)
  const earlier = experiments.slice(0, position)
  return (
    experiments.find(({ id }) => id === step.against) ??
    earlier.findLast((other) => quantities.some((quantity) => hasFigure(other, quantity)))
  )
}

/** Whether the clients send only the requests that the step scripts or the student types. */
export function isIdle({ experiment: { workload, deeds = [], durationSeconds } }: ExperimentStep): boolean {
  return (
    (workload.ratePerSecond ?? Infinity) * durationSeconds < 1 &&
    !deeds.some(({ kind }) => kind === 'traffic')
  )
}

function numberChecksOf({ checks }: ExperimentStep): NumberCheck[] {
  return checks
    .filter((check) => check.kind === 'measure' || check.kind === 'noted' || check.kind === 'ratio')
    .filter(
      (check) => check.kind === 'ratio' || !('measure' in check && settingMeasures.includes(check.measure)),
    )
}

/** A check that an event happened at all has no figure worth drawing. */
function figureChecksOf(step: ExperimentStep): NumberCheck[] {
  return numberChecksOf(step).filter(
    (check) =>
      check.kind !== 'noted' ||
      (check.take ?? 'count') !== 'count' ||
      check.min !== 1 ||
      check.max !== undefined,
  )
}

function hasFigure(step: ExperimentStep, quantity: Quantity): boolean {
  return numberChecksOf(step).some((check) => keyOf(check) === keyOf(quantity))
}

function quantityIn({
  kind: _kind,
  min: _min,
  max: _max,
  help: _help,
  label: _label,
  ...quantity
}: NumberCheck): Quantity {
  return quantity
}

/** Equal for two checks of the same quantity, whether or not they spell out its defaults. */
function keyOf(quantity: Quantity): string {
  const bounds = { kind: null, min: null, max: null, help: null, label: null }
  return canonicalJson({ during: 'run', since: 'run', take: 'count', ...quantity, ...bounds } as Json)
}

function topicOf(check: LabCheck): string | null {
  if (!('measure' in check)) return null
  if (serviceMeasures.includes(check.measure)) return 'availability'
  const metric = (labMetrics as { readonly [measure in LabMeasure]?: MetricName })[check.measure]
  return metric === undefined ? null : metrics[metric].topic
}
