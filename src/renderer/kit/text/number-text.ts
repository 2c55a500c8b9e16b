import { readNumber } from '../../../core/model/settings/typed-number.ts'
import { t } from './text.ts'

export interface NumberBounds {
  readonly min: number
  readonly max: number
  readonly whole?: boolean
  /** An empty field is valid. */
  readonly optional?: boolean
  /** The unit that the field shows, which may be typed too. */
  readonly unit?: string | undefined
}

/** Parses the text of a number field. Returns null if it is empty and optional, and undefined if it is invalid. */
export function parseNumberField(
  text: string,
  { min, max, whole, optional, unit }: NumberBounds,
): number | null | undefined {
  if (text.trim() === '') return optional === true ? null : undefined
  const number = readNumber(text, unit) ?? NaN
  return number >= min && number <= max && (whole !== true || Number.isInteger(number)) ? number : undefined
}

export function boundsText({ min, max, whole }: NumberBounds): string {
  return t(whole ? 'editor.wholeRange' : 'editor.range', { min, max })
}

/** Parses a plain input. If it is invalid, the browser shows the reason at the input, and does not submit its form. */
export function validateNumberInput(
  input: HTMLInputElement,
  bounds: NumberBounds,
): number | null | undefined {
  const number = parseNumberField(input.value, bounds)
  input.setCustomValidity(number === undefined ? boundsText(bounds) : '')
  input.reportValidity()
  return number
}
