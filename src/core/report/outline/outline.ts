/** The outline that the reports of a run, of two runs and of a comparison share. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey, formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { emptyRunAbout, type RunAbout } from '../run-about.ts'
import type { Block, Report, Section } from '../sections.ts'

export interface AuthorWords {
  readonly about?: RunAbout | undefined
  readonly notes: string
}

export interface Outline {
  readonly title: string
  /** In ISO 8601. */
  readonly date: string
  readonly words: AuthorWords
  readonly setup: readonly Block[]
  readonly results: readonly Block[]
  readonly happened: readonly Block[]
  readonly checks: readonly Block[]
  readonly appendix: readonly Block[]
}

export function outlinedReport(outline: Outline, language: Language): Report {
  const {
    title,
    date,
    words: { about = emptyRunAbout, notes },
  } = outline
  const say = wording(language)
  const written = (text: string, lead?: string): Block[] =>
    text.trim() === '' ? [] : [{ kind: 'prose', text, ...(lead !== undefined && { lead }) }]
  const section = (name: string, blocks: readonly Block[]): Section => ({
    title: say(`outline.section.${name}`),
    blocks,
  })
  const question = [...written(about.question), ...written(about.prediction, say('outline.predictionLead'))]
  return {
    title,
    byline: about.author,
    subtitle: say('outline.dated', { date: date.slice(0, 10) }),
    footer: title,
    numerals: say('outline.numerals').split(' '),
    sections: [
      { ...section('question', question), isNumbered: true, role: 'author' },
      { ...section('setup', outline.setup), isNumbered: true },
      { ...section('results', outline.results), isNumbered: true },
      { ...section('happened', [...outline.happened, ...written(notes)]), isNumbered: true },
      { ...section('conclusion', written(about.conclusion)), isNumbered: true, role: 'author' },
      section('checks', outline.checks),
      { ...section('appendix', outline.appendix), role: 'appendix' },
    ],
  }
}

/** Returns a function that formats a message in that language. */
export function wording(language: Language): (key: string, values?: CatalogueText['values']) => string {
  return (key, values = {}) => formatText(textFor(key, values), language)
}

export function caption(
  kind: 'figure' | 'table',
  number: number,
  {
    title = '',
    ...texts
  }: { readonly title?: string; readonly text: string; readonly undrawn?: string | null },
  language: Language,
): Block {
  const name = formatText(textFor(`outline.caption.${kind}`, { number }), language)
  return {
    kind: 'caption',
    lead: `${name} ${title && title + formatKey('text.sentenceSeparator', language)}`,
    ...texts,
  }
}

/** Nothing without blocks. */
export function headed(text: string, blocks: readonly Block[]): Block[] {
  return blocks.length === 0 ? [] : [{ kind: 'heading', text }, ...blocks]
}

/** No line ends in a hyphen, which PDF viewers drop from copied text. */
export function linkBlock(name: string, link: string): Block {
  return { kind: 'link', name, lines: link.match(/.{1,124}(?<!-)|.{1,124}/g) ?? [] }
}

/** An experiment as JSON, with one top-level field per line. */
export function jsonBlock(experiment: object): Block {
  const fields = Object.entries(experiment)
    .filter(([, field]) => field !== undefined)
    .map(([key, field]) => `  ${JSON.stringify(key)}: ${JSON.stringify(field)}`)
  return { kind: 'code', syntax: 'json', text: `{\n${fields.join(',\n')}\n}` }
}
