import { parse as parseComponent } from '@vue/compiler-sfc'
import type { SourceText } from './repository.ts'

/** The TypeScript of a file. For a Vue file it is the script block, with the original line numbers. */
export function scriptOf({ path, text }: SourceText): string {
  if (!path.endsWith('.vue')) return text
  const { descriptor } = parseComponent(text, { filename: path, sourceMap: false })
  const block = descriptor.scriptSetup ?? descriptor.script
  return block === null ? '' : '\n'.repeat(block.loc.start.line - 1) + block.content
}
