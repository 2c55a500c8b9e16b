/** Parsers for option values. Each accepts the common notations, and its error message gives valid examples. */
import { Option, type Argument } from 'commander'
import { suggestKey } from '../contract/guard/nearest-key.ts'
import { UserError } from '../contract/user-error.ts'
import { parseSeeds } from '../contract/seed-range.ts'
import { parseQuantity, type QuantityKind } from '../core/model/settings/quantity.ts'
import { languageOf } from '../core/text/language.ts'
import { problemAt, textFor } from '../core/text/catalogue-text.ts'

export function numeric(text: string): number {
  const value = Number(text)
  if (text.trim() === '' || !Number.isFinite(value))
    throw new UserError(textFor('cli.invalidNumber', { text }))
  return value
}

export const seconds = quantityParser('seconds', '1.5, 1500ms, 2min')
export const milliseconds = quantityParser('milliseconds', '250, 250ms, 1.5s')
export const mebibytes = quantityParser('mebibytes', '512, 512M, 2G')
export const percent = quantityParser('percent', '5, 5%')

function quantityParser(kind: QuantityKind, examples: string): (text: string) => number {
  return (text) => {
    const value = parseQuantity(text, kind)
    if (value !== null) return value
    // A comma may be a decimal or a thousands separator, so it is never interpreted.
    throw new UserError(
      text.includes(',')
        ? textFor('cli.decimalComma', { text, examples })
        : textFor('cli.invalidValue', { text, example: examples }),
    )
  }
}

export function listOf<T>(parse: (text: string) => T): (text: string) => T[] {
  return (text) => text.split(',').map(parse)
}

/** Collects the values of a repeatable option. */
export function collect(text: string, previous: readonly string[]): string[] {
  return [...previous, text]
}

/** Parses the seed count of a command whose seeds always start at 1. */
export function seedCount(text: string): number {
  const { first = 1, count } = parseSeeds(text)
  if (first !== 1) throw new UserError(textFor('cli.seedsMustStartAtOne', { count, last: count }))
  return count
}

/** Returns the choice that matches `text`, ignoring case. */
export function choiceOf<T extends string>(text: string, choices: readonly T[]): T {
  const match = choices.find((choice) => choice.toLowerCase() === text.toLowerCase())
  if (match === undefined)
    throw new UserError(textFor('cli.unknownName', { name: text, hint: suggestKey(text, choices) }))
  return match
}

/** Makes an option's choices case-insensitive, and puts its name before the errors of its parser. */
export function makeLenient(parameter: Option | Argument): void {
  const { parseArg, argChoices } = parameter
  if (parseArg === undefined) return
  const name = parameter instanceof Option ? parameter.long! : parameter.name()
  parameter.argParser((text: string, previous: unknown) => {
    try {
      if (argChoices === undefined) return parseArg(text, previous)
      return parseArg(
        (name === '--language' ? languageOf(text) : null) ?? choiceOf(text, argChoices),
        previous,
      )
    } catch (error) {
      throw error instanceof UserError ? new UserError(problemAt(name, error.sentence)) : error
    }
  })
}
