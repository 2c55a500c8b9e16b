/** States in one sentence what the second of two runs gains and gives up against the first. */
import { differingSettings } from '../../experiment/differing-settings.ts'
import { driverCapabilities, type Experiment } from '../../experiment/experiment.ts'
import { lengthUs } from '../../measure/availability/spans.ts'
import type { Measures } from '../../measure/measures.ts'
import { duration, percent } from '../../protocol/key-figure.ts'
import type { DataAnswer, Result } from '../../narrative/result/result.ts'
import { seconds } from '../../narrative/result/service-answer.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey, formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import type { Tone } from './icons.ts'
import { element, type Markup } from './markup.ts'

interface ComparedRun {
  readonly experiment: Experiment
  /** With the same deadline in both runs. */
  readonly measures: Measures
  readonly result: Result
}

/** `good`: the second run is better. */
interface Change {
  readonly text: CatalogueText
  readonly tone: Tone
}

/** The median latency is mentioned if one run's is at least this multiple of the other's. */
const latencyFactorMin = 1.5

export function tradeMarkup(a: ComparedRun, b: ComparedRun, language: Language): Markup {
  const changes = [dataChange(a.result.data, b.result.data), ...serviceChanges(a, b)].filter(
    (item) => item !== null,
  )
  const [first] = changes
  if (first === undefined) return element('span', {}, formatKey('page.trade.none', language))
  // A second change says most if it points the other way.
  const opposite = changes.find(({ tone }) => (tone === 'good') !== (first.tone === 'good'))
  const second = opposite ?? changes[1]
  const clause = ({ text, tone }: Change): Markup =>
    element('span', { class: `toned tone-${tone}` }, formatText(text, language))
  return element(
    'span',
    {},
    formatText(subjectOf(a.experiment, b.experiment), language),
    clause(first),
    second && [formatKey(opposite ? 'page.trade.but' : 'page.trade.and', language), clause(second)],
    formatKey('text.fullStop', language),
  )
}

/** Names the setting only if nothing else differs, so that the sentence may be read as its effect. */
function subjectOf(a: Experiment, b: Experiment): CatalogueText {
  const [setting, ...others] = differingSettings(b, a)
  const restOf = (experiment: Experiment): string =>
    JSON.stringify(
      Object.entries(experiment)
        .filter(([key]) => !['name', 'notes', 'config', 'workload', 'disk'].includes(key))
        .sort(([x], [y]) => (x < y ? -1 : 1)),
    )
  return setting === undefined ||
    others.length > 0 ||
    differingSettings(a, b).length > 1 ||
    !driverCapabilities[a.driver].isDeterministic ||
    restOf(a) !== restOf(b)
    ? textFor('page.trade.inB')
    : textFor('page.trade.with', { setting: setting.replace(/^config\./, '') })
}

function change(key: string, tone: Tone, values: CatalogueText['values'] = {}): Change {
  return { text: textFor(`page.trade.${key}`, values), tone }
}

function dataChange(a: DataAnswer, b: DataAnswer): Change | null {
  if (a.state === 'unknown' || b.state === 'unknown') return null
  const lostWritesOf = ({ state, count, lostWrites }: DataAnswer): number | null =>
    state !== 'lost' ? lostWrites : count === lostWrites ? count : null
  const counted = (key: string, before: number | null, count: number | null): Change | null =>
    before === null || count === null || before === count
      ? null
      : change(`${key}.${count < before ? 'fewer' : 'more'}`, count < before ? 'good' : 'bad', {
          count,
          before,
        })
  const lost = counted('lost', lostWritesOf(a), lostWritesOf(b))
  if (lost !== null) return lost
  if ((a.state === 'lost') !== (b.state === 'lost'))
    return b.state === 'lost' ? change('loss', 'bad') : change('noLoss', 'good')
  const stale = counted('stale', a.staleReads, b.staleReads)
  if (stale !== null || a.state === b.state) return stale
  return b.state === 'wrong' ? change('wrong', 'bad') : change('notWrong', 'good')
}

/** The changes that show in the figures as they are printed, the most important first. */
function serviceChanges(a: ComparedRun, b: ComparedRun): (Change | null)[] {
  if ([a, b].some(({ result }) => ['unknown', 'overloaded'].includes(result.service.state))) return []
  const compared = (
    key: string,
    costOf: (measures: Measures) => number | null,
    shown: (cost: number) => CatalogueText | string,
  ): Change | null => {
    const [before, now] = [costOf(a.measures), costOf(b.measures)]
    if (before === null || now === null || JSON.stringify(shown(before)) === JSON.stringify(shown(now)))
      return null
    const variant = key !== 'outage' ? key : now === 0 ? 'outage.gone' : before === 0 ? 'outage.new' : key
    return change(variant, now < before ? 'good' : 'warning', { now: shown(now), before: shown(before) })
  }
  const missedShare = ({ requests: { onTime, slow, unanswered } }: Measures): number =>
    (slow + unanswered) / (onTime + slow + unanswered)
  const [fast = 0, slow = 0] = [a, b]
    .map(({ measures }) => measures.latencyMs?.p50 ?? NaN)
    .sort((x, y) => x - y)
  return [
    compared('outage', ({ longestOutageMs }) => longestOutageMs * 1000, seconds),
    compared('wait', ({ impact }) => (impact?.kind === 'clients' ? lengthUs(impact) : null), seconds),
    compared('onTime', missedShare, (missed) => percent(1 - missed)),
    slow >= latencyFactorMin * fast
      ? compared('latency', ({ latencyMs }) => latencyMs!.p50 * 1000, duration)
      : null,
  ]
}
