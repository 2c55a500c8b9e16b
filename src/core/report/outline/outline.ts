/** The pieces that all parts of a report are written with. */
import type { Experiment } from '../../experiment/experiment.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey, formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import type { Block } from '../sections.ts'

/** Returns a function that formats a message in that language. */
export function wording(language: Language): (key: string, values?: CatalogueText['values']) => string {
  return (key, values = {}) => formatText(textFor(key, values), language)
}

/** The outline gives it its number. */
export function caption(
  of: 'figure' | 'table',
  { title = '', ...texts }: { readonly title?: string; readonly text: string; readonly undrawn?: string },
  language: Language,
): Block {
  return {
    kind: 'caption',
    of,
    lead: title && title + formatKey('text.sentenceSeparator', language),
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

/** Gives their role to the blocks that tell how to repeat an experiment, if that has a user's source. */
export function repeating({ code }: Pick<Experiment, 'code'>, blocks: readonly Block[]): Block[] {
  return blocks.map((block) => (code === undefined ? block : { ...block, withoutCode: '' }))
}

/** An experiment as JSON, with one top-level field per line. */
export function jsonBlock(experiment: object): Block {
  const fields = Object.entries(experiment)
    .filter(([, field]) => field !== undefined)
    .map(([key, field]) => `  ${JSON.stringify(key)}: ${JSON.stringify(field)}`)
  return { kind: 'code', syntax: 'json', text: `{\n${fields.join(',\n')}\n}` }
}
