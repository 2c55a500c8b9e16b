import { UserError } from '../../../contract/user-error.ts'
import type { LineMatcher } from '../core/history/formats/text-line.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'

const example = String.raw`(?<process>\d+) (?<f>\w+)`

/** Compiles the user's patterns with RE2, whose time is linear in the length of a line. Throws a `UserError`. */
export async function lineMatcher(patterns: readonly string[]): Promise<LineMatcher> {
  const { RE2JS, RE2JSException } = await import('re2js')
  const compiled = patterns.map((text) => {
    try {
      const pattern = RE2JS.compile(text)
      const groups = Object.entries(pattern.namedGroups() as { [name: string]: number })
      if (groups.length > 0) return { pattern, groups }
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error
      throw new UserError(
        problemAt('--pattern', textFor('logFormat.invalidPattern', { reason: error.message })),
      )
    }
    throw new UserError(problemAt('--pattern', textFor('logFormat.patternWithoutGroups', { example })))
  })
  // Every record has all columns, so that the first one shows the layout.
  const blank = Object.fromEntries(compiled.flatMap(({ groups }) => groups.map(([name]) => [name, ''])))
  return (line) => {
    for (const { pattern, groups } of compiled) {
      const matcher = pattern.matcher(line)
      if (matcher.find())
        return {
          ...blank,
          ...Object.fromEntries(groups.map(([name, index]) => [name, matcher.group(index)?.trim() ?? ''])),
        }
    }
    return null
  }
}
