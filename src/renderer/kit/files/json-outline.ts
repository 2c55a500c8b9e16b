import { visit } from 'jsonc-parser'

/**
 * The top-level keys of a JSON object, with their values where those are literals. It reads past syntax errors, so that
 * a damaged file still reaches the reader that can explain them. Empty for any other text, also for JSON lines.
 */
export function jsonOutline(text: string): ReadonlyMap<string, unknown> {
  const members = new Map<string, unknown>()
  let key: string | null = null
  let end = text.length
  try {
    visit(text, {
      // Returning false skips the members of a nested value, up to its end, which needs a handler too.
      onObjectBegin: (_offset, _length, _line, _column, path) => path().length === 0,
      onArrayBegin: () => false,
      onArrayEnd: () => undefined,
      onObjectProperty: (name) => void members.set((key = name), null),
      onLiteralValue(value) {
        if (key !== null) members.set(key, value)
      },
      onObjectEnd: (offset) => void (end = offset + 1),
    })
  } catch (error) {
    // The parser recurses, so very deep nesting ends the outline.
    if (!(error instanceof RangeError)) throw error
    return members
  }
  return /^\s*\{/.test(text.slice(end)) ? new Map() : members
}
