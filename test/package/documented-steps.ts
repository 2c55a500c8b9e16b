/** Extracts commands and files from Markdown. documented-commands.ts describes the convention. */
import { marked } from 'marked'

export interface DocumentedCommand {
  readonly kind: 'command'
  readonly line: string
  /** The line as it is typed with the installed command. */
  readonly shellLine: string
  /** The arguments after `faultline`. */
  readonly words: readonly string[]
  readonly exitCode: number
  readonly needsShell: boolean
  readonly isParsedOnly: boolean
}

export type Step = DocumentedCommand | { readonly kind: 'file'; readonly name: string; readonly text: string }

export function stepsOf(markdown: string): Step[] {
  const steps: Step[] = []
  let before = ''
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'paragraph' || token.type === 'heading') before = token.raw
    if (token.type !== 'code') return
    const text = token.text as string
    const commands = text
      .replace(/\\\n\s*/g, '')
      .split('\n')
      .flatMap(commandOf)
    const [, name] = /`([\w-]+\.(?:jsonl?|edn|csv|mjs|ts))`[^`]*:\s*$/.exec(before) ?? []
    if (commands.length === 0 && name !== undefined) steps.push({ kind: 'file', name, text: `${text}\n` })
    steps.push(...commands)
    before = ''
  })
  return steps
}

function commandOf(line: string): DocumentedCommand[] {
  const [, pipe, rest] = /^\s*(?:\$ )?(.*\| )?(?:faultline|npm run -s faultline --) (.*)/.exec(line) ?? []
  if (rest === undefined) return []
  const tokens = rest.match(/#.*|(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []
  const comment = tokens.find((token) => token.startsWith('#')) ?? ''
  const end = tokens.findIndex((token) => /^([#>|]|&&)/.test(token))
  const needsShell = pipe !== undefined || tokens.some((token) => /^(\||&&|"?\$)/.test(token))
  return [
    {
      kind: 'command',
      line,
      shellLine: `faultline ${rest}`,
      words: (end === -1 ? tokens : tokens.slice(0, end)).map((word) => word.replace(/(["'])(.*?)\1/g, '$2')),
      exitCode: Number(/\bexits with (\d+)/.exec(comment)?.[1] ?? 0),
      needsShell,
      isParsedOnly: /\b(needs|takes|runs until)\b/.test(comment),
    },
  ]
}
