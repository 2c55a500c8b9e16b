/** A question with one blank or a table of them, and the comparison of what is typed into a blank. */
import { halfWidth } from '../../model/settings/typed-number.ts'
import type { AboutRun } from '../display/step-display.ts'
import type { LocalizedText, WithModelAnswer } from '../lab.ts'
import { inAllLanguages, type Language } from '../../text/language.ts'

export interface Blank {
  readonly id: string
  /** The right answers. Homework has none. */
  readonly accepted: readonly string[]
}

export interface BlankRow {
  readonly label?: LocalizedText
  readonly blanks: readonly Blank[]
}

/** Each blank earns an equal share of the points. */
export interface ShortAnswerStep extends AboutRun, WithModelAnswer {
  readonly kind: 'short-answer'
  readonly id: string
  readonly points?: number
  readonly question: LocalizedText
  /** The headings of a table. Each row has a blank for each, or else one blank. */
  readonly columns?: readonly { readonly label: LocalizedText }[]
  readonly rows: readonly BlankRow[]
  /** The order of a list's items does not count. */
  readonly anyOrder?: true
  /** If the student's nodes are shuffled: her name for each node of the author's. The keys keep the author's names. */
  readonly nodeNames?: { readonly [node: string]: string }
}

export { blankLengthMax, blanksMax } from '../../model/settings/lab-limit.ts'

/** The texts that a student has typed, by their blank's id. */
export type Filled = ReadonlyMap<string, string>

export function blanksOf<B>({ rows }: { readonly rows: readonly { readonly blanks: readonly B[] }[] }): B[] {
  return rows.flatMap(({ blanks }) => blanks)
}

/** The answer as it is stored: a line `id: text` for each blank that is filled in. */
export function answerOfBlanks(filled: Filled): string {
  const lines = [...filled].map(([id, text]) => [id, text.replace(/\s+/g, ' ').trim()] as const)
  return lines
    .flatMap(([id, text]) => (text === '' ? [] : `${id}: ${text}`))
    .sort()
    .join('\n')
}

/** Null if it is the answer to another kind of step. */
export function filledIn(answer: string | number): Filled | null {
  const lines = String(answer)
    .split('\n')
    .map((line) => /^([^\s:]+): (.+)$/.exec(line))
  return lines.every((line) => line !== null) ? new Map(lines.map(([, id, text]) => [id!, text!])) : null
}

/** Whether the answer fills in only blanks that the step has. */
export function fitsBlanks(step: ShortAnswerStep, answer: string | number): boolean {
  const ids = blanksOf(step).map(({ id }) => id)
  return (
    filledIn(answer)
      ?.keys()
      .every((id) => ids.includes(id)) ?? false
  )
}

/** A blank's text with the author's names for the nodes, and whether it is right. */
export interface MarkedBlank {
  readonly id: string
  readonly text: string
  readonly isRight: boolean
}

export function markedBlanks(step: ShortAnswerStep, answer: string | number | null): MarkedBlank[] {
  const filled = answer === null ? null : filledIn(answer)
  const authors = authorsNames(step)
  return blanksOf(step).map((blank) => {
    const text = withNodeNames(filled?.get(blank.id) ?? '', authors)
    return { id: blank.id, text, isRight: isAccepted(text, blank, step) }
  })
}

export interface AnswerGroup {
  /** The commonest spelling. */
  readonly text: string
  readonly count: number
  readonly isRight: boolean
}

/** A class's equal answers to one blank, the commonest first. */
export function answerGroups(step: ShortAnswerStep, answers: readonly MarkedBlank[]): AnswerGroup[] {
  const bySize = <T>(groups: Iterable<T[]>): T[][] => [...groups].sort((a, b) => b.length - a.length)
  const given = answers.filter(({ text }) => text !== '')
  const groupOf = ({ text, isRight }: MarkedBlank): string =>
    `${isRight} ${comparedForm(text, step, 'joined')}`
  return bySize(Map.groupBy(given, groupOf).values()).map((group) => ({
    text: bySize(Map.groupBy(group, ({ text }) => text).values())[0]![0]!.text,
    count: group.length,
    isRight: group[0]!.isRight,
  }))
}

/** From 0 to 1. */
export function shareOfBlanks(step: ShortAnswerStep, answer: string | number | null): number {
  const marked = markedBlanks(step, answer)
  return marked.filter(({ isRight }) => isRight).length / marked.length
}

function authorsNames({ nodeNames = {} }: ShortAnswerStep): NonNullable<ShortAnswerStep['nodeNames']> {
  return Object.fromEntries(Object.entries(nodeNames).map(([own, hers]) => [hers, own]))
}

/** The step as a student reads it whose nodes have these names. It may have had another student's. */
export function withStudentsNodes(
  step: ShortAnswerStep,
  nodeNames: NonNullable<ShortAnswerStep['nodeNames']>,
): ShortAnswerStep {
  const renamed = (text: LocalizedText): LocalizedText =>
    inAllLanguages((language) => withNodeNames(withNodeNames(text[language], authorsNames(step)), nodeNames))
  const { question, modelAnswer, columns, rows } = step
  return {
    ...step,
    nodeNames,
    question: renamed(question),
    ...(modelAnswer && { modelAnswer: renamed(modelAnswer) }),
    ...(columns && { columns: columns.map(({ label }) => ({ label: renamed(label) })) }),
    rows: rows.map((row) => (row.label === undefined ? row : { ...row, label: renamed(row.label) })),
  }
}

/** The first right answer of each blank, with the student's names for the nodes. */
export function keyOfBlanks(step: ShortAnswerStep): string {
  return answerOfBlanks(
    new Map(blanksOf(step).map(({ id, accepted }) => [id, withNodeNames(accepted[0] ?? '', step.nodeNames)])),
  )
}

/** Each blank's row and column, such as `Q5, Vector`. Rows without a label are numbered, unless there is only one. */
export function blankLabels(
  {
    rows,
    columns,
  }: {
    readonly rows: readonly { readonly label?: Partial<LocalizedText>; readonly blanks: readonly unknown[] }[]
    readonly columns?: readonly { readonly label: Partial<LocalizedText> }[]
  },
  language: Language,
): string[] {
  return rows.flatMap(({ label, blanks }, row) =>
    blanks.map((_, column) =>
      [label?.[language] ?? (rows.length > 1 ? String(row + 1) : ''), columns?.[column]?.label[language]]
        .filter(Boolean)
        .join(', '),
    ),
  )
}

function withNodeNames(text: string, names: ShortAnswerStep['nodeNames'] = {}): string {
  return text.replace(
    /(?<![a-z\d])[ncｎｃ][\d０-９₀-₉]+(?![a-z\d])/gi,
    (node) => names[node.normalize('NFKC').toLowerCase()] ?? node,
  )
}

/**
 * Case, brackets, quotes, the delimiters of a formula and the width of characters do not count, and neither does the way in which a number is
 * written. Commas, semicolons, spaces and "and" separate the items of a list. If order does not count, the lists within a
 * list still keep theirs. Nothing is computed: `1+1` is not 2.
 */
export function isAccepted(
  text: string,
  { accepted }: Blank,
  step: Pick<ShortAnswerStep, 'anyOrder'>,
): boolean {
  if (text.trim() === '') return false
  return readings.some((reading) => {
    const given = comparedForm(text, step, reading)
    return accepted.some((key) => comparedForm(key, step, reading) === given)
  })
}

/** Brackets within an item may stand for a space or for nothing: `vote(yes)` is `vote yes`, and `W(x)1` is `Wx1`. So may the commas of `1,000`. */
const readings = ['apart', 'joined'] as const

type Reading = (typeof readings)[number]

/** A class has few different answers, and each is compared with the same keys. */
const knownForms = new Map<string, string>()
const knownFormsMax = 5_000

function comparedForm(
  text: string,
  { anyOrder }: Pick<ShortAnswerStep, 'anyOrder'>,
  reading: Reading,
): string {
  if (knownForms.size >= knownFormsMax) knownForms.clear()
  return knownForms.getOrInsertComputed(`${reading} ${anyOrder} ${text}`, () =>
    formOf(text, anyOrder, reading),
  )
}

function formOf(text: string, anyOrder: true | undefined, reading: Reading): string {
  const plain = halfWidth(text.replace(/[₀-₉]/g, (digit) => digit.normalize('NFKC')))
    .toLowerCase()
    .replace(/\\\((.*?)\\\)|\$([^$]+)\$/g, '$1$2')
    .replace(/["“”‘’「」`\u200B]|^'|'$/g, '')
    .replace(/->|→|、|\s(?:and|&)\s|(?<=[\w)\]]\s?)[和与及](?=\s?[\w([])/g, ',')
    .replace(/[·×]/g, '*')
    .replace(/\s+-\s+/g, '-')
    .replace(/\s*([+*/=^:≤≥])\s*/g, '$1')
    .trim()
    .replace(/(?<!\.)\.$|(?<=\p{L}{2})!$/u, '')
  // Brackets decide the meaning of a formula, and those that it does not open or close with are signs.
  if (/[+*/^=≤≥]/.test(plain.replace(/^\+|\de\+\d/g, '')) || /^[^<]*>|<[^>]*$/.test(plain))
    return ordered(splitItems(unwrapped(reading === 'joined' ? withFactorsJoined(plain) : plain)), anyOrder)
  const bracketed = unwrapped(plain.replace(/[(<{【〔⟨〈《]/g, '[').replace(/[)>}】〕⟩〉》]/g, ']'))
  const inner =
    reading === 'joined' ? bracketed.replace(/(?<=\p{L})\[([\p{L}\d]+)\]/gu, withoutBrackets) : bracketed
  if (reading === 'joined' && /^[1-9]\d{0,2}(?:,\d{3})+$/.test(plain)) return plain.replaceAll(',', '')
  if (anyOrder === undefined) return splitItems(inner.replace(/[[\]]/g, ' ')).join(' ')
  const items = inner.match(/\[[^\]]*\]|(?:[^\s,;[\]]+(?:\[[^\]]*\])?)+/g) ?? []
  return ordered(
    items.map((item) => splitItems(item.replace(/[[\]]/g, ' ')).join(',')),
    anyOrder,
  )
}

/** Two numbers stay apart. */
function withoutBrackets(whole: string, inside: string, at: number, text: string): string {
  return /\d$/.test(inside) && /\d/.test(text.charAt(at + whole.length)) ? `${inside}:` : inside
}

/** `2 f` and `2*f` become `2f`. */
function withFactorsJoined(formula: string): string {
  return formula.replace(/(?<=(?<![a-z\d])\d+)(?:\s+|\*)(?=[a-z(])/g, '')
}

function ordered(items: readonly string[], anyOrder: true | undefined): string {
  return (anyOrder ? items.toSorted() : items).join(' ')
}

/** Without one pair of brackets that encloses all the rest. */
function unwrapped(text: string): string {
  let depth = 0
  for (const [index, character] of text.split('').entries()) {
    depth += Number('([{'.includes(character)) - Number(')]}'.includes(character))
    if (depth === 0) return index > 0 && index === text.length - 1 ? text.slice(1, -1) : text
  }
  return text
}

function splitItems(text: string): string[] {
  return (text.match(/[^\s,;]+/g) ?? []).map(numberForm)
}

/** Only zeros after the point go, since `011` may be bits, and a long integer has no exact double. */
function numberForm(item: string): string {
  if (!/^[+-]?(?:\d+\.?\d*|\.\d+)$/.test(item)) return item
  return item
    .replace(/^\+/, '')
    .replace(/^(-?)\./, '$10.')
    .replace(/(\.\d*?)0*$/, '$1')
    .replace(/\.$/, '')
}
