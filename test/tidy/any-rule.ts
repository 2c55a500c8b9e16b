import ts from 'typescript'
import { layerPath, type SourceText } from './repository.ts'
import { lineCountOf, nodesOf, locationOf } from './syntax.ts'

/** Outside the strict folders, one `any` is allowed per this many lines. */
const linesPerAny = 1000

const strictFolders = ['src/core/', 'src/contract/']

/** Reports every `any` in core and contract, and those beyond the budget elsewhere. */
export function anyOffences(files: readonly SourceText[]): string[] {
  const strict = files.filter(({ path }) =>
    strictFolders.some((folder) => layerPath(path).startsWith(folder)),
  )
  const others = files.filter((file) => !strict.includes(file))
  const found = others.flatMap(anyLocations)
  const budget = Math.floor(others.reduce((lines, file) => lines + lineCountOf(file), 0) / linesPerAny)
  return [
    ...strict
      .flatMap(anyLocations)
      .map((location) => `${location} uses any, which is not allowed in this folder`),
    ...(found.length > budget
      ? [`any is used ${found.length} times, ${budget} are allowed: ${found.join(', ')}`]
      : []),
  ]
}

/** Reports comments that suppress compiler errors for a line or a file without expecting a specific error. */
export function silencedOffences(files: readonly SourceText[]): string[] {
  return files
    .filter(({ text }) => /@ts-(ignore|nocheck)\b/.test(text))
    .map(({ path }) => `${path} suppresses type errors; use @ts-expect-error with a reason`)
}

function anyLocations(file: SourceText): string[] {
  // Parsing takes most of the time.
  if (!/\bany\b/.test(file.text)) return []
  return nodesOf(file)
    .filter((node) => node.kind === ts.SyntaxKind.AnyKeyword)
    .map((node) => locationOf(file, node))
}
