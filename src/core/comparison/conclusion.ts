/** Words the conclusion of a comparison. It claims only the differences that `compareRows` found. */
import type { Experiment } from '../experiment/experiment.ts'
import { withChangesExpanded } from '../experiment/setting-value.ts'
import { nameList } from '../narrative/name-list.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { formatKey, formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import type { ComparedMeasure } from './compared-run.ts'
import { hasListableRows, type Comparison, type ComparisonRow } from './comparison.ts'
import { measureRules, type Difference } from './differences.ts'
import { roundedValue } from './measure-text.ts'
import { rowLabel, sharedPhrase, upperInitial, type RowLabel } from './setting-label.ts'

export interface Sentence {
  readonly text: string
  /** The words of `text` that state a drawback, and how serious it is. */
  readonly emphasis?: { readonly text: string; readonly tone: 'bad' | 'warning' }
}

export interface Conclusion {
  /** One or two sentences. */
  readonly headline: readonly Sentence[]
  /** How well the seeds support it, and what is guaranteed. */
  readonly details: readonly string[]
  /** Without them, the headline could be misread. */
  readonly warnings: readonly string[]
}

/** Values that differ by less than this factor are given as one. */
const sameFactorMax = 1.1

export function conclusionOf(comparison: Comparison, experiment: Experiment, language: Language): Conclusion {
  const wording = new Wording(comparison, experiment, language)
  return { headline: wording.headline(), details: wording.details(), warnings: wording.warnings() }
}

/** The whole conclusion as one paragraph. */
export function conclusionText({ headline, details, warnings }: Conclusion, language: Language): string {
  return joinSentences([...headline.map(({ text }) => text), ...details, ...warnings], language)
}

export function joinSentences(sentences: readonly string[], language: Language): string {
  return sentences.join(formatKey('text.sentenceSeparator', language))
}

/** Rows in a sentence. `form` selects its grammar: one subject, several, or settings that follow "with". */
interface Subject {
  readonly rows: string
  readonly form: 'one' | 'many' | 'with'
}

class Wording {
  readonly #comparison: Comparison
  readonly #experiment: Experiment
  readonly #language: Language
  readonly #labels: readonly RowLabel[]
  /** The indexes of the rows that have runs. */
  readonly #active: readonly number[]

  constructor(comparison: Comparison, experiment: Experiment, language: Language) {
    this.#comparison = comparison
    this.#experiment = experiment
    this.#language = language
    this.#labels = comparison.rows.map(({ settings }) => rowLabel(experiment, settings, language))
    this.#active = [...comparison.rows.keys()].filter((row) => comparison.rows[row]!.runs > 0)
  }

  headline(): Sentence[] {
    const { differences, seeds, seedsNeeded } = this.#comparison
    const [only, another] = this.#active
    if (only === undefined) return [{ text: this.#say('noRuns') }]
    if (another === undefined) return this.#singleRow(only)
    if (seeds === 1) return [{ text: this.#say('oneRunEach') }]
    const stated = differences.map((difference, i) => this.#difference(difference, differences[i - 1]))
    const sentences =
      stated.length > 0
        ? stated
        : [{ text: this.#say(seeds < seedsNeeded ? 'tooFewSeeds' : 'noDifference', { seeds }) }]
    if (!this.#statesDamageOfAll) return sentences
    const { form } = this.#subject(this.#active)
    const what = this.#damage(this.#active, form === 'with' ? form : 'many', false)
    return [this.#emphasized('all', { form, what, count: this.#active.length }, 'bad'), ...sentences]
  }

  details(): string[] {
    const { support, alike, seeds, seedsNeeded } = this.#comparison
    const isCompared = this.#active.length > 1
    return [
      ...(support === null ? [] : [this.#say('support', support)]),
      ...(isCompared && seeds < seedsNeeded ? [this.#say('seedsNeeded', { count: seedsNeeded })] : []),
      ...(isCompared ? this.#unstatedDamage() : []),
      ...this.#guarantees(),
      ...(alike.length === 0 ? [] : [this.#say('alike', { ...this.#subject(alike) })]),
    ]
  }

  warnings(): string[] {
    const { rows, unequalSchedules, seeds } = this.#comparison
    const about = (key: string, selected: readonly number[]): string[] =>
      selected.length === 0 ? [] : [this.#say(key, { ...this.#subject(selected) })]
    const beyond = this.#where(({ guarantee }) => guarantee === 'beyond')
    const rejecting = this.#where(({ rejectsOperations }) => rejectsOperations)
    const invalid = [...rows.keys()].filter((row) => rows[row]!.problem !== null)
    return [
      ...(unequalSchedules === 0 ? [] : [this.#say('unequalFaults', { count: unequalSchedules, of: seeds })]),
      ...about(
        'missesFault',
        this.#where(({ missesFault }) => missesFault),
      ),
      ...(rejecting.length < this.#active.length ? about('rejects', rejecting) : []),
      ...(beyond.length < this.#active.length ? about('beyond', beyond) : []),
      ...(beyond.length > 0 && beyond.length === this.#active.length ? [this.#say('beyond.all')] : []),
      ...this.#ownSettings(),
      ...this.#undecided(),
      ...about('invalid', invalid),
    ]
  }

  /** A protocol's settings do not carry over to another. */
  #ownSettings(): string[] {
    const { protocol, config } = this.#experiment
    const info = findProtocolInfo(this.#experiment)
    const systems = this.#active.map(
      (row) =>
        withChangesExpanded(this.#comparison.rows[row]!.settings).find(({ path }) => path === 'protocol')
          ?.value ?? protocol,
    )
    const isMixed = systems.includes(protocol) && systems.some((system) => system !== protocol)
    const isChanged = info?.configFields.some(
      (field) => (config[field.name] ?? field.default) !== field.default,
    )
    return isMixed && isChanged === true ? [this.#say('ownSettings', { system: textFor(info!.title) })] : []
  }

  #undecided(): string[] {
    const { rows } = this.#comparison
    const selected = this.#where((row) => row.undecided > 0)
    if (selected.length === 0) return []
    const [count, of] = [this.#total(selected, 'undecided'), this.#total(selected, 'runs')]
    const [doubt] = selected.flatMap((row) => rows[row]!.doubt ?? [])
    const reason = doubt === undefined ? [] : [this.#say('doubt', doubt)]
    if (this.#active.length > 1)
      return [this.#say('undecided', { ...this.#subject(selected), count, of }), ...reason]
    // Without damage, the headline has the count.
    if (rows[selected[0]!]!.damage === null) return reason
    return [this.#say('single.undecided', { undecided: count, runs: of }), ...reason]
  }

  /** Whether the headline begins by saying that every row damages data. */
  get #statesDamageOfAll(): boolean {
    const { differences, seeds } = this.#comparison
    const isEverywhere = this.#where(({ damaged, runs }) => 2 * damaged > runs).length === this.#active.length
    return seeds > 1 && isEverywhere && differences[0]?.measure !== 'damaged'
  }

  /** Whether the first difference is between all rows that damage data and all that never do. */
  get #isExclusive(): boolean {
    const { rows, differences } = this.#comparison
    const [first] = differences
    return (
      first?.measure === 'damaged' &&
      first.worse.length + first.better.length === this.#active.length &&
      first.better.every((row) => rows[row]!.damaged + rows[row]!.undecided === 0)
    )
  }

  #singleRow(index: number): Sentence[] {
    const { rows, shown } = this.#comparison
    const { runs, damaged, undecided, damage, typical } = rows[index]!
    const data =
      damage !== null
        ? this.#emphasized(
            'single.damaged',
            { what: this.#damage([index], 'with'), count: damaged, runs },
            'bad',
          )
        : { text: this.#say(undecided > 0 ? 'single.undecided' : 'single.safe', { undecided, runs }) }
    const [first, second] = [shown.service, shown.cost].map((measure) =>
      (typical[measure] ?? null) === null ? null : this.#drawback(measure, [index], 'with'),
    )
    return first && second ? [data, { text: this.#say('single.service', { first, second }) }] : [data]
  }

  #difference(difference: Difference, previous: Difference | undefined): Sentence {
    const { measure, worse, better } = difference
    const tone = measureRules[measure].column === 'data' ? 'bad' : 'warning'
    const isRest =
      previous !== undefined &&
      worse.length > 1 &&
      String(previous.worse) === String(better) &&
      worse.length + better.length === this.#comparison.rows.length
    const named = this.#subject(worse)
    const subject = isRest ? { ...named, rows: this.#format('others', { count: worse.length }) } : named
    if (previous === undefined && this.#isExclusive)
      return this.#emphasized('only', { ...subject, what: this.#damage(worse, subject.form) }, tone)
    const values = {
      ...subject,
      what:
        measure === 'damaged'
          ? this.#damagedShare(difference, subject.form)
          : this.#drawback(measure, worse, subject.form),
      before: this.#figure(measure, better, false),
      others: this.#subject(better, { isSettingNamed: !isRest }).rows,
    }
    // The previous sentence has named the rows that are better here.
    const isImplied =
      previous !== undefined &&
      (String(previous.worse) === String(better) ||
        (!this.#isExclusive &&
          String(previous.worse) === String(worse) &&
          String(previous.better) === String(better)))
    return this.#emphasized(isImplied ? 'instead' : 'against', values, tone)
  }

  /** Damage is a fact even where the seeds support no difference. */
  #unstatedDamage(): string[] {
    if (this.#statesDamageOfAll || this.#isExclusive) return []
    const { rows, differences } = this.#comparison
    const stated =
      differences[0]?.measure === 'damaged' ? [...differences[0].worse, ...differences[0].better] : []
    const damaged = this.#where((row) => row.damaged > 0)
    if (!hasListableRows(rows) && damaged.length > 2)
      return [this.#say('damagedRows', { count: damaged.length, of: this.#active.length })]
    return damaged
      .filter((row) => !stated.includes(row))
      .map((row) => {
        const subject = this.#subject([row])
        const { damaged: count, runs } = rows[row]!
        return this.#say('damagedRow', { ...subject, what: this.#damage([row], subject.form), count, runs })
      })
  }

  #guarantees(): string[] {
    const safe = (...guarantees: readonly ComparisonRow['guarantee'][]): number[] =>
      this.#where(
        (row) => row.damaged === 0 && row.undecided < row.runs && guarantees.includes(row.guarantee),
      )
    const sentence = (key: string, selected: readonly number[]): string[] => {
      if (selected.length === 0) return []
      const runs = this.#total(selected, 'runs') - this.#total(selected, 'undecided')
      const isAll = selected.length === this.#active.length
      return [
        this.#say(isAll ? `${key}.all` : key, { ...this.#subject(selected), runs, count: selected.length }),
      ]
    }
    return [...sentence('guaranteed', safe('guaranteed')), ...sentence('notSeen', safe('none', 'beyond'))]
  }

  /**
   * "loses writes", or a general phrase if the rows have different kinds of damage. In a sentence that counts the
   * damaged runs, every one of them must have that kind.
   */
  #damage(selected: readonly number[], form: Subject['form'], isCounted = true): string {
    const kinds = selected.map((row) => {
      const { damage, damaged } = this.#comparison.rows[row]!
      return damage !== null && (!isCounted || damage.runs === damaged) ? damage.kind : 'mixed'
    })
    return this.#format(`damage.${new Set(kinds).size === 1 ? kinds[0]! : 'mixed'}`, { form })
  }

  /** "loses writes in 90 % of runs". The better rows' share follows it, so the words must fit their damage too. */
  #damagedShare({ worse, better }: Difference, form: Subject['form']): string {
    const compared = [...worse, ...better]
    const damaged = compared.filter((row) => this.#comparison.rows[row]!.damaged > 0)
    return this.#format('does.damaged', {
      what: this.#damage(damaged, form),
      value: this.#figure('damaged', worse, false),
      runs: this.#total(compared, 'undecided') > 0 ? 'decided' : 'all',
    })
  }

  /** "takes about 43 ms per request" */
  #drawback(measure: ComparedMeasure, selected: readonly number[], form: Subject['form']): string {
    const value = this.#figure(measure, selected, !measureRules[measure].isShare)
    const count = Math.max(...selected.map((row) => this.#comparison.rows[row]!.typical[measure]!))
    const key = measure === 'amount' ? `does.${this.#comparison.damage!}` : `does.${measure}`
    return this.#format(key, { form, value, count })
  }

  /** One value for rows that have about the same. Otherwise two rows get one each, in order, and more get their range. */
  #figure(measure: ComparedMeasure, selected: readonly number[], isApproximate: boolean): string {
    const values = selected.map((row) => this.#comparison.rows[row]!.typical[measure]!)
    const [min, max] = [Math.min(...values), Math.max(...values)]
    const shown = (value: number): string => formatText(roundedValue(measure, value), this.#language)
    const [from, to] = [shown(min), shown(max)]
    if (from !== to && (!isApproximate || max > sameFactorMax * min))
      return values.length === 2
        ? this.#format('twoValues', { first: shown(values[0]!), second: shown(values[1]!) })
        : this.#format('range', { from, to })
    const value = roundedValue(measure, (min + max) / 2)
    return isApproximate ? this.#format('about', { value }) : formatText(value, this.#language)
  }

  #subject(selected: readonly number[], { isSettingNamed = false } = {}): Subject {
    const { rows } = this.#comparison
    const isNamed = selected.length === 1 || hasListableRows(rows)
    const phraseOf = ({ phrase, laterPhrase = phrase }: RowLabel, i: number): string =>
      i > 0 || isSettingNamed ? laterPhrase : phrase
    const settings = selected.map((row) => rows[row]!.settings)
    const names = isNamed
      ? (sharedPhrase(settings, this.#language) ??
        nameList(selected.map((row, i) => phraseOf(this.#labels[row]!, i))))
      : textFor('comparison.someRows', { count: selected.length, of: rows.length })
    const isSubject = this.#labels.every((label) => label.isSubject)
    return {
      rows: typeof names === 'string' ? names : formatText(names, this.#language),
      form: !isSubject ? 'with' : selected.length === 1 ? 'one' : 'many',
    }
  }

  #where(predicate: (row: ComparisonRow) => boolean): number[] {
    return this.#active.filter((row) => predicate(this.#comparison.rows[row]!))
  }

  #total(selected: readonly number[], count: 'runs' | 'undecided'): number {
    return selected.reduce((sum, row) => sum + this.#comparison.rows[row]![count], 0)
  }

  #emphasized(
    key: string,
    values: CatalogueText['values'] & { what: string },
    tone: 'bad' | 'warning',
  ): Sentence {
    const text = this.#say(key, values)
    return {
      text,
      emphasis: { text: text.includes(values.what) ? values.what : upperInitial(values.what), tone },
    }
  }

  #say(key: string, values: CatalogueText['values'] = {}): string {
    return upperInitial(this.#format(key, values))
  }

  #format(key: string, values: CatalogueText['values']): string {
    return formatText(textFor(`comparison.${key}`, values), this.#language)
  }
}
