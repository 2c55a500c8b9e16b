/** A report as a list of sections. `html.ts` and `markdown.ts` write it, and decide nothing about its content. */
import type { Markup } from './result/markup.ts'

/** Rows of text. */
export type Table = readonly (readonly string[])[]

export interface Report {
  readonly title: string
  /** One line that says what the report is. */
  readonly subtitle: string
  /** The author; may be empty. */
  readonly byline: string
  /** Repeated on every printed page. */
  readonly footer: string
  readonly sections: readonly Section[]
  /** The numbers of the numbered sections, in the report's language. */
  readonly numerals?: readonly string[]
}

/** A section without blocks is left out. */
export interface Section {
  readonly title: string | null
  readonly blocks: readonly Block[]
  readonly isNumbered?: true
  /** An appendix is folded, and not on paper. */
  readonly role?: 'appendix'
}

/** A block that holds the source of a user's protocol, or that introduces or points to one which does. */
export interface SourceRole {
  /** The paragraph that takes its place if the author leaves the source out; empty for none. */
  readonly withoutCode?: string
}

export type Block = PlainBlock & SourceRole

type PlainBlock =
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'paragraph'; readonly text: string }
  /** Without it, the result would be misread. */
  | { readonly kind: 'warning'; readonly text: string }
  /** A user's text, whose lines are kept. */
  | { readonly kind: 'prose'; readonly text: string; readonly lead?: string }
  /** Belongs to the figure or table before it. Markdown has no drawing, so it takes `undrawn`. */
  | {
      readonly kind: 'caption'
      readonly of: 'figure' | 'table'
      readonly lead: string
      readonly text: string
      readonly undrawn?: string
    }
  /** A table with a column for each run. `header` names the runs. */
  | {
      readonly kind: 'columns'
      readonly header: readonly string[] | null
      readonly rows: readonly NamedRow[]
    }
  /** A link to copy. On paper it must be broken into exactly these lines. */
  | { readonly kind: 'link'; readonly name: string; readonly lines: readonly string[] }
  | { readonly kind: 'list'; readonly items: readonly ListItem[]; readonly start?: number }
  /** Without a header, each row is a name and a value. The last cell of a short row spans the remaining columns. */
  | {
      readonly kind: 'table'
      readonly header: readonly string[] | null
      readonly rows: Table
      /** The columns' widths in per cent, and each row's bold cell. A row without one belongs to the row above. */
      readonly layout?: {
        readonly shares: readonly number[]
        readonly boldColumns: readonly (number | null)[]
      }
    }
  | { readonly kind: 'code'; readonly text: string; readonly syntax?: 'json' }
  /** Markup, and the blocks that say the same without it. Unless it is a drawing, those lose nothing but its looks. */
  | {
      readonly kind: 'figure'
      /** A string is finished HTML, such as a lab's text, which no report can store. */
      readonly html: () => Markup | readonly (Markup | string)[] | string
      readonly text: () => readonly Block[]
      readonly isDrawing?: true
      /** The rules that it needs beside those of the page. */
      readonly style?: string
      /** Its text is a lab's, in which TeX between delimiters is a formula. */
      readonly hasFormulas?: true
    }

export interface NamedRow {
  readonly name: string
  /** A single cell spans all columns. */
  readonly cells: readonly Cell[]
}

export interface Cell {
  /** A line in bold above the text. */
  readonly lead?: string
  /** The colour of `lead`. */
  readonly tone?: 'good' | 'warning' | 'bad'
  readonly text: string
}

export interface ListItem {
  /** The time, in a column of its own. */
  readonly time?: string
  /** The beginning of the item, in bold. */
  readonly lead?: string
  readonly text: string
}

/** The sections that a writer shows, each with its number among those, or with an empty string. */
export function shownSections({
  sections,
  numerals = [],
}: Report): (Section & { readonly number: string })[] {
  const shown = sections.filter(({ blocks }) => blocks.length > 0)
  const numbered = shown.filter(({ isNumbered }) => isNumbered)
  return shown.map((section) => ({ ...section, number: numerals[numbered.indexOf(section)] ?? '' }))
}

/** Nothing for an empty text. */
export function paragraphs(...texts: readonly string[]): Block[] {
  return texts.filter((text) => text !== '').map((text) => ({ kind: 'paragraph', text }))
}

/** Nothing without items. With `start`, the items are numbered from it. */
export function list(items: readonly ListItem[], start?: number): Block[] {
  return items.length === 0 ? [] : [{ kind: 'list', items, ...(start !== undefined && { start }) }]
}

/** Nothing without rows. */
export function table(header: readonly string[] | null, rows: Table): Block[] {
  return rows.length === 0 ? [] : [{ kind: 'table', header, rows }]
}
