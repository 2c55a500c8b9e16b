/** The figures that a lab's step checks, as bars beside those of its baseline. The screen and the report share them. */
import { rowLabel, type RowSetting } from '../../comparison/setting-label.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import type { Bounds } from '../../lab/lab.ts'
import { describeQuantity } from '../../lab/checks/number-check.ts'
import { formatQuantity } from '../../lab/run/quantity.ts'
import { boundsOf, type StepFigures } from '../../lab/display/step-figures.ts'
import type { StepFocus } from '../../lab/display/step-focus.ts'
import { completeConfig } from '../../protocol/contract.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { element, type Markup } from '../result/markup.ts'

export interface FigureBars {
  readonly title: string
  /** Empty, like `bounds`, until the step has a run. */
  readonly requirement: string
  readonly bounds: Bounds
  /** A percentage is drawn on a scale that ends at 100. */
  readonly isPercent: boolean
  /** The baseline comes first. */
  readonly bars: readonly Bar[]
}

interface Bar {
  readonly label: string
  readonly value: number | null
  readonly kind: 'baseline' | 'own' | 'missed'
}

/** Runs that differ in more settings than this are named only by their steps. */
const namedSettingsMax = 2

export function figureBars(
  focus: StepFocus,
  { own, baseline }: StepFigures,
  language: Language,
): FigureBars[] {
  const say = (text: CatalogueText): string => formatText(text, language)
  const labelOf = (name: CatalogueText, run?: Experiment, other?: Experiment): string => {
    const settings = run && other ? differingSettings(run, other) : []
    if (settings.length === 0 || settings.length > namedSettingsMax) return say(name)
    return `${say(name)} · ${rowLabel(run!, settings, language).change}`
  }
  const baselineName = textFor('labStep.baseline', { number: focus.baseline?.number ?? 0 })
  const baselineLabel = labelOf(baselineName, baseline?.experiment, own?.experiment)
  const ownLabel = labelOf(textFor('labStep.own'), own?.experiment, baseline?.experiment)
  return focus.figures.map((figure, index) => {
    const { quantity } = figure
    const [value, before] = [own?.values[index] ?? null, baseline?.values[index] ?? null]
    const bounds = value === null ? {} : boundsOf(figure, before)
    const { min = -Infinity, max = Infinity } = bounds
    const isMissed = value !== null && (value < min || value > max)
    const requirement = requirementText(bounds)
    return {
      title: say(textFor('labStep.figure', describeQuantity(quantity))),
      requirement: requirement === null ? '' : say(requirement),
      bounds,
      isPercent:
        'measure' in quantity ? quantity.measure.endsWith('Percent') : quantity.percentOf !== undefined,
      bars: [
        ...(figure.hasBaseline ? [{ label: baselineLabel, value: before, kind: 'baseline' } as const] : []),
        { label: ownLabel, value, kind: isMissed ? 'missed' : 'own' },
      ],
    }
  })
}

export function barValueText({ value }: Bar): string {
  return value === null ? '–' : formatQuantity(value)
}

export function figureBarsMarkup(figures: readonly FigureBars[]): Markup {
  return element('div', { class: 'step-figures' }, figures.map(figureMarkup))
}

/** The bars of a figure share a scale that starts at zero. The limits are marks on the bar that they apply to. */
function figureMarkup({ title, requirement, bounds, isPercent, bars }: FigureBars): Markup {
  const limits = [bounds.min ?? [], bounds.max ?? []].flat()
  const largest = Math.max(...limits, ...bars.map(({ value }) => value ?? 0))
  const end = isPercent ? Math.max(100, largest) : 1.05 * largest || 1
  const percent = (value: number): string => `${((100 * Math.max(0, value)) / end).toFixed(1)}%`
  return element(
    'div',
    { class: 'step-figure', role: 'group', 'aria-label': title },
    element('p', { class: 'figure-head' }, element('b', {}, title), element('span', {}, requirement)),
    bars.map((bar) =>
      element(
        'p',
        { class: 'figure-bar', 'data-run-kind': bar.kind },
        element('span', {}, bar.label),
        element(
          'span',
          { class: 'figure-track' },
          element('i', { style: `width: ${percent(bar.value ?? 0)}` }),
          bar.kind !== 'baseline' &&
            limits.map((limit) => element('i', { class: 'figure-limit', style: `left: ${percent(limit)}` })),
        ),
        element('b', {}, barValueText(bar)),
      ),
    ),
  )
}

function requirementText({ min, max }: Bounds): CatalogueText | null {
  if (min === undefined && max === undefined) return null
  const kind = max === undefined ? 'min' : min === max ? 'exactly' : min === undefined ? 'max' : 'both'
  return textFor('labStep.required', { kind, min: formatQuantity(min ?? 0), max: formatQuantity(max ?? 0) })
}

/** The protocol, or else the size and the protocol's settings, as far as the other run has different ones. */
function differingSettings(run: Experiment, other: Experiment): RowSetting[] {
  if (run.protocol !== other.protocol) return [{ path: 'protocol', value: run.protocol }]
  const fields = findProtocolInfo(run)?.configFields ?? []
  const [config, otherConfig] = [completeConfig(fields, run.config), completeConfig(fields, other.config)]
  return [
    ...(run.nodes === other.nodes ? [] : [{ path: 'nodes', value: run.nodes }]),
    ...Object.entries(config)
      .filter(([name, value]) => value !== otherConfig[name])
      .map(([name, value]) => ({ path: `config.${name}`, value })),
  ]
}

/** The size of the type sets that of the bars. In a narrow place, each bar goes below its label. */
export const figureBarsStyle = `
.step-figures { display: grid; gap: 0.7em; container-type: inline-size; line-height: 1.4; } .step-figures p { margin: 0; } .step-figure { break-inside: avoid; }
.figure-head { display: flex; flex-wrap: wrap; gap: 0 1em; align-items: baseline; justify-content: space-between; } .figure-head b { color: var(--text); font-weight: 600; } .figure-head span { color: var(--text-soft); font-size: 0.92em; }
.figure-bar { display: grid; grid-template-columns: minmax(0, 4fr) minmax(0, 6fr) 4.4em; gap: 0 0.7em; align-items: center; padding-top: 0.25em; color: var(--text-soft); --bar: var(--accent); } .figure-bar > span { overflow-wrap: anywhere; }
.figure-bar[data-run-kind='baseline'] { --bar: var(--line-strong); } .figure-bar[data-run-kind='missed'] { --bar: var(--violation); }
.figure-bar b { color: var(--text); font-size: 1.25em; font-weight: 650; font-variant-numeric: tabular-nums; line-height: 1.1; text-align: right; }
.figure-track { position: relative; height: 1.1em; border-radius: 3px; background: var(--raised); } .figure-track i { position: absolute; inset-block: 0; border-radius: 3px; background: var(--bar); }
.figure-track .figure-limit { inset-block: -0.25em; width: 2px; border-radius: 0; background: var(--text); }
@container (width < 400px) { .figure-bar { grid-template-columns: minmax(0, 1fr) auto; gap: 2px 0.7em; } .figure-track { grid-area: 2 / 1 / 3 / 3; height: 0.55em; } }
`.trim()
