/** Words the result of a search for remedies. */
import type { Experiment } from '../experiment/experiment.ts'
import { changesOf, changesPath } from '../experiment/setting-value.ts'
import { checkName } from '../narrative/verdict-text.ts'
import { nameList } from '../narrative/name-list.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { formatKey, formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { joinSentences } from './conclusion.ts'
import { roundedValue } from './measure-text.ts'
import type { MetricChange, Remedy, RemedySearch } from './remedy.ts'
import { isBugPath, rowLabel } from './setting-label.ts'

export interface RemedyWording {
  /** The change, without a full stop. */
  readonly change: string
  /** Its effect, and how certain that is. */
  readonly effect: string
  /** Its cost, and the guarantees that it gives up. */
  readonly price: string
}

/** One sentence on what the search found. */
export function searchText(search: RemedySearch, language: Language): string {
  const { state, subject, remedies, changesTried, seedsTried, seedsAffected, damagedSeeds } = search
  const count = state === 'found' ? remedies.length : seedsAffected
  const values = { subject: subject ?? '', count, tried: changesTried, of: seedsTried }
  const [seed] = damagedSeeds
  const damage =
    seed === undefined
      ? []
      : [textFor('remedy.damagedSeeds', { count: damagedSeeds.length, of: seedsTried, seed })]
  return joinSentences(
    [textFor(`remedy.${state}`, values), ...damage].map((text) => formatText(text, language)),
    language,
  )
}

export function remedyWording(
  remedy: Remedy,
  { subject }: RemedySearch,
  experiment: Experiment,
  language: Language,
): RemedyWording {
  const {
    set,
    guaranteed,
    seeds: count,
    availability,
    outage,
    price,
    addedNodes,
    addsMirrors,
    givesUp,
  } = remedy
  const say = (key: string, values: CatalogueText['values'] = {}): string =>
    formatText(textFor(`remedy.${key}`, values), language)
  const changeText = (kind: 'price' | 'gain', change: MetricChange): string =>
    say(`${kind}.${change.metric}`, distinctValues(change, language))
  const gains = [availability, ...(outage === null ? [] : [outage])].map((change) =>
    changeText('gain', change),
  )
  const costs = [
    ...(addedNodes > 0 ? [say('price.nodes', { count: addedNodes })] : []),
    ...(addsMirrors ? [say('price.mirrors')] : []),
    ...(remedy.wipes === null ? [] : [say('price.wipes', { ...remedy.wipes })]),
    ...price.map((change) => changeText('price', change)),
  ]
  const checks = givesUp.map((check) => formatText(checkName(check, findProtocolInfo(experiment)), language))
  const joined = (items: readonly string[]): string =>
    items.reduce((first, second) => formatText(textFor('text.both', { first, second }), language))
  return {
    change: joined(
      set.map((value) =>
        isBugPath(changesOf(value)[0]!.path)
          ? say('removeBug')
          : rowLabel(experiment, [{ path: changesPath, value }], language).change,
      ),
    ),
    effect:
      subject === 'data'
        ? say(guaranteed ? 'guaranteed' : 'observed', { count })
        : say('served', { count, gains: joined(gains) }),
    price: joinSentences(
      [
        costs.length === 0 ? say('price.none') : say('price', { items: joined(costs) }),
        ...(checks.length === 0 ? [] : [say('givesUp', { checks: nameList(checks) })]),
        ...(remedy.leavesModel ? [say('givesUp.model')] : []),
      ],
      language,
    ),
  }
}

export function remedyText({ change, effect, price }: RemedyWording, language: Language): string {
  return joinSentences([change + formatKey('text.fullStop', language), effect, price], language)
}

/** Two availabilities that round alike get more digits. */
function distinctValues(
  { metric, before, after }: MetricChange,
  language: Language,
): CatalogueText['values'] {
  const rounded = { before: roundedValue(metric, before), after: roundedValue(metric, after) }
  if (
    metric !== 'availability' ||
    formatText(rounded.before, language) !== formatText(rounded.after, language)
  )
    return rounded
  const precise = (share: number): CatalogueText =>
    textFor('report.percent', { value: (100 * share).toFixed(3) })
  return { before: precise(before), after: precise(after) }
}
