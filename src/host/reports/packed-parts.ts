/**
 * Turns a report's parts into the data that its file keeps, and back. A part's content is a list of blocks for each topic,
 * as deflated JSON in base64, so that saving a text does not have to parse it. A drawing is a tree of elements. The file may
 * come from anyone, so no element or attribute that runs or loads something is accepted, and all text is escaped again.
 */
import * as v from 'valibot'
import {
  choice,
  describeValue,
  list,
  numberWithin,
  problem,
  record,
  wholeNumber,
} from '../../contract/guard/field.ts'
import { authorText as words } from '../../contract/guard/report-guard.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { UserError } from '../../contract/user-error.ts'
import { assert } from '../../core/base/assert.ts'
import { element, type Markup } from '../../core/report/result/markup.ts'
import {
  mapBlocks,
  partRunsMax,
  partTopics,
  type PartContent,
  type PartSource,
  type SavedPart,
  type SavedReport,
  type WordedReport,
} from '../../core/report/saved-report.ts'
import type { Block } from '../../core/report/sections.ts'
import { storedStyle, type StoredStyle } from '../../core/report/stored-style.ts'
import { reportStyle } from '../../core/report/style.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { formatKey } from '../../core/text/format.ts'
import { inAllLanguages, type Language } from '../../core/text/language.ts'
import { isDamaged, packed, unpacked, withChecksum } from './part-checksum.ts'

/** The most that the parts of a report unpack to, in one language. A run's part takes about 100 kB. */
export const unpackedBytesMax = 50_000_000
/** Ours has 20 kB. */
const styleLengthMax = 200_000

/** `word` gives the same parts in each language. */
export function packedReport(word: (language: Language) => WordedReport): SavedReport {
  const worded = inAllLanguages(word)
  const style = packed(reportStyle)
  const parts = worded.en.parts.map((part, i) =>
    withChecksum({
      ...part,
      id: crypto.randomUUID().slice(0, 8),
      name: inAllLanguages((language) => worded[language].parts[i]!.name),
      content: inAllLanguages((language) => packedContent(worded[language].parts[i]!.content)),
      style,
    }),
  )
  return { ...worded.en, parts }
}

/** The part with that source, and its content edited in each language. It keeps its style sheet. */
export function editedPart(
  part: SavedPart,
  source: PartSource,
  edit: (content: PartContent, language: Language) => PartContent,
): SavedPart {
  // A new checksum would hide the damage.
  if (isDamaged(part)) throw new UserError(textFor('reportEditor.damaged'))
  const content = inAllLanguages((language) => packedContent(edit(contentOf(part, language), language)))
  return withChecksum({ ...part, source, content })
}

/** A part whose checksum is wrong has a warning in place of its content. Throws a `UserError` for any other damage. */
export function unpackedReport(report: SavedReport, language: Language): WordedReport {
  checkUnpackedSize(report, language)
  const styles = new Map<string, StoredStyle | null>()
  const sharedStyle = ({ style }: SavedPart): StoredStyle | null => {
    return styles.getOrInsertComputed(style, () => styleOf(style))
  }
  const parts = report.parts.map((part, i) => ({
    ...part,
    name: part.name[language],
    content: isDamaged(part)
      ? { results: [{ kind: 'warning', text: formatKey('reportEditor.damaged', language) } as const] }
      : inPart(i, () => styled(withoutWideSlide(part, contentOf(part, language)), sharedStyle(part))),
  }))
  return { ...report, parts }
}

/** It parses nothing, and stops at the limit. */
export function checkUnpackedSize({ parts }: SavedReport, language: Language): void {
  let length = 0
  for (const [i, part] of parts.entries()) {
    if (!isDamaged(part)) length += inPart(i, () => unpacked(part.content[language]).length)
    if (length > unpackedBytesMax) throw new UserError(tooLarge())
  }
}

export function damagedPart(index: number, reason = textFor('reports.wrongChecksum')): UserError {
  return new UserError(textFor('reports.damagedPart', { number: index + 1, reason }))
}

function inPart<T>(index: number, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof RangeError) throw new UserError(tooLarge())
    throw damagedPart(index, error instanceof UserError ? error.sentence : textFor('reports.notReport'))
  }
}

function tooLarge(): CatalogueText {
  return textFor('reports.tooLarge', { max: unpackedBytesMax / 1e6 })
}

function contentOf({ content }: SavedPart, language: Language): PartContent {
  return validateWith(contentGuard, JSON.parse(unpacked(content[language])))
}

/**
 * Format 1, whose parts have no `figures`, drew a single run's slide so wide that its type is smaller on a screen than
 * that of its figure for paper.
 */
function withoutWideSlide({ figures, source }: SavedPart, content: PartContent): PartContent {
  return figures.length === 0 && source.kind === 'runs' && source.runs.length === 1
    ? { ...content, slide: [] }
    : content
}

function packedContent(content: PartContent): string {
  return packed(JSON.stringify(content, withDrawings))
}

/** Null for the page's own sheet. */
function styleOf(packedSheet: string): StoredStyle | null {
  const sheet = unpacked(packedSheet)
  if (sheet === reportStyle) return null
  const style = sheet.length > styleLengthMax ? null : storedStyle(sheet)
  if (style === null) throw new UserError(textFor('reports.unsafeStyle'))
  return style
}

function styled(content: PartContent, style: StoredStyle | null): PartContent {
  if (style === null) return content
  return mapBlocks(content, (block) =>
    block.kind === 'figure'
      ? { ...block, html: () => element('div', { class: style.className }, block.html()), style: style.rules }
      : block,
  )
}

/** A figure's two functions are replaced by their results. */
function withDrawings(key: string, value: unknown): unknown {
  if (typeof value !== 'function') return value
  const result = (value as () => unknown)()
  assert(typeof result !== 'string', 'A stored figure must be made of elements.')
  return key === 'html' ? [result].flat() : result
}

const tags =
  'b dd div dl dt figcaption figure h2 h3 i li ol p pre section small span strong table tbody td th thead tr ul ' +
  'circle clipPath defs ellipse g line path pattern polygon polyline rect svg text title tspan'

/** A label is never interpreted. Any other value may be CSS, and may refer only to an element of the page. */
function isSafeAttribute([name, value]: readonly [string, unknown]): boolean {
  if (typeof value !== 'string' || !/^[a-z][\w-]*$/.test(name) || /^on|href|src|background/i.test(name))
    return false
  return /^(aria-|data-|title$)/.test(name) || !/\\|(url|src|image|image-set)\((?!#)/i.test(value)
}

const attributes = v.pipe(
  v.record(v.string(), words),
  v.check(
    (all) => Object.entries(all).every(isSafeAttribute),
    ({ input }) =>
      problem('reports.unsafeMarkup', {
        input: describeValue(
          Object.entries(input)
            .find((pair) => !isSafeAttribute(pair))!
            .join('='),
        ),
      }),
  ),
)
const many = <S extends v.GenericSchema>(item: S) => list(item, 50_000)
const elements: v.GenericSchema<unknown, (Markup | string)[]> = many(
  v.lazy((input) => (typeof input === 'string' ? words : storedElement)),
)
const storedElement = record({
  tag: v.picklist(tags.split(' '), ({ input }) =>
    problem('reports.unsafeMarkup', { input: describeValue(input) }),
  ),
  attributes,
  children: elements,
})
const maybe = v.exactOptional(words)
const header = v.nullable(many(words))
const cell = record({ lead: maybe, tone: v.exactOptional(choice(['good', 'warning', 'bad'])), text: words })
const layout = record({
  shares: many(numberWithin(0, 100)),
  boldColumns: many(v.nullable(wholeNumber(0, 100))),
})
const block = <const K extends Block['kind'], const E extends v.ObjectEntries>(kind: K, entries: E) =>
  record({ kind: v.literal(kind), ...entries, withoutCode: maybe })

const blocks: v.GenericSchema<unknown, Block[]> = many(
  v.pipe(
    v.variant('kind', [
      block('heading', { text: words }),
      block('paragraph', { text: words }),
      block('warning', { text: words }),
      block('caption', { of: choice(['figure', 'table']), lead: words, text: words, undrawn: maybe }),
      block('columns', { header, rows: many(record({ name: words, cells: many(cell) })) }),
      block('link', { name: words, lines: many(words) }),
      block('list', {
        items: many(record({ time: maybe, lead: maybe, text: words })),
        start: v.exactOptional(wholeNumber(0, 1e9)),
      }),
      block('table', { header, rows: many(many(words)), layout: v.exactOptional(layout) }),
      block('code', { text: words, syntax: v.exactOptional(v.literal('json')) }),
      block('figure', {
        html: elements,
        text: v.lazy(() => blocks),
        isDrawing: v.exactOptional(v.literal(true)),
      }),
    ]),
    v.transform((stored): Block => {
      if (stored.kind !== 'figure') return stored
      return { ...stored, html: () => stored.html, text: () => stored.text }
    }),
  ),
)

const contentGuard = record({
  ...Object.fromEntries(partTopics.map((topic) => [topic, v.optional(blocks, [])])),
  runs: v.optional(list(record({ pictures: blocks, withoutPictures: blocks }), partRunsMax), []),
})
