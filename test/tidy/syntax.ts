import ts from 'typescript'
import type { SourceText } from './repository.ts'
import { scriptOf } from './script.ts'

const parsed = new WeakMap<SourceText, ts.SourceFile>()
const flattened = new WeakMap<SourceText, readonly ts.Node[]>()

/** Returns the syntax tree of a file. */
export function syntaxOf(file: SourceText): ts.SourceFile {
  const cached = parsed.get(file)
  if (cached !== undefined) return cached
  const tree = ts.createSourceFile(file.path, scriptOf(file), ts.ScriptTarget.ES2023, true, ts.ScriptKind.TS)
  parsed.set(file, tree)
  return tree
}

/** Every node of a file, outermost first. */
export function nodesOf(file: SourceText): readonly ts.Node[] {
  const cached = flattened.get(file)
  if (cached !== undefined) return cached
  const nodes = descendantsOf(syntaxOf(file))
  flattened.set(file, nodes)
  return nodes
}

/** Every node below another, outermost first. */
export function descendantsOf(node: ts.Node, found: ts.Node[] = []): ts.Node[] {
  ts.forEachChild(node, (child) => {
    found.push(child)
    descendantsOf(child, found)
  })
  return found
}

/** Returns `path:line`, which editors and terminals make clickable. */
export function locationOf(file: SourceText, node: ts.Node): string {
  return `${file.path}:${lineOf(file, node.getStart())}`
}

/** Returns the 1-based line number of a position in the file. */
export function lineOf(file: SourceText, position: number): number {
  return syntaxOf(file).getLineAndCharacterOfPosition(position).line + 1
}

export function lineCountOf({ text }: SourceText): number {
  return text.split('\n').length - (text.endsWith('\n') ? 1 : 0)
}
