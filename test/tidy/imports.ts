import { parseSync, Visitor, type ESTree } from 'vite'
import type { SourceText } from './repository.ts'
import { scriptOf } from './script.ts'

export interface Import {
  readonly location: string
  readonly from: string
  readonly specifier: string
  readonly typesOnly: boolean
  /** Whether it is a dynamic `import()`. */
  readonly isDynamic: boolean
}

const cache = new WeakMap<SourceText, readonly Import[]>()

/** Lists a file's import and export statements, each `import()`, and each `new URL(source file, import.meta.url)`. */
export function importsOf(file: SourceText): readonly Import[] {
  const imports = cache.get(file) ?? parseImports(file)
  cache.set(file, imports)
  return imports
}

function parseImports(file: SourceText): Import[] {
  const text = scriptOf(file)
  const parsed = parseSync(file.path, text, { lang: file.path.endsWith('.d.ts') ? 'dts' : 'ts' })
  const [error] = parsed.errors
  if (error !== undefined) throw new Error(`${file.path}: ${error.message}`)
  const imports: Import[] = []
  const add = (source: ESTree.Node | null | undefined, flags: Partial<Import> = {}): void => {
    const specifier = constantOf(source)
    if (specifier === undefined) return
    const location = `${file.path}:${text.slice(0, source!.start).split('\n').length}`
    imports.push({ location, from: file.path, specifier, typesOnly: false, isDynamic: false, ...flags })
  }
  new Visitor({
    ImportDeclaration: (node) => add(node.source, { typesOnly: importsOnlyTypes(node) }),
    ExportNamedDeclaration: (node) => add(node.source, { typesOnly: node.exportKind === 'type' }),
    ExportAllDeclaration: (node) => add(node.source, { typesOnly: node.exportKind === 'type' }),
    TSImportType: (node) => add(node.source, { typesOnly: true }),
    ImportExpression: (node) => add(node.source, { isDynamic: true }),
    NewExpression({ callee, arguments: [path, base] }) {
      const written = (node?: ESTree.Node): string | undefined => node && text.slice(node.start, node.end)
      const isSource = /^\.{1,2}\/.*\.[jt]s$/.test(constantOf(path) ?? '')
      if (isSource && written(callee) === 'URL' && written(base) === 'import.meta.url') add(path)
    },
  }).visit(parsed.program)
  return imports
}

function importsOnlyTypes({ importKind, specifiers }: ESTree.ImportDeclaration): boolean {
  return (
    importKind === 'type' ||
    (specifiers.length > 0 &&
      specifiers.every((name) => name.type === 'ImportSpecifier' && name.importKind === 'type'))
  )
}

/** The value of a string, or of a template without substitutions. */
function constantOf(node: ESTree.Node | null | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]!.value.raw
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined
}
