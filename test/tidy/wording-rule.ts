import ts from 'typescript'
import type { SourceText } from './repository.ts'
import { lineOf, locationOf, nodesOf, syntaxOf } from './syntax.ts'
import { nonstandardTermsIn } from './vocabulary-rule.ts'

/** Words that have no proper use in an identifier, each with the word to use instead. */
const identifierWords: readonly (readonly [nonstandard: RegExp, standard: string])[] = [
  [/^deeds?$/, 'intervention'],
  [/^fates?$/, 'outcome'],
  [/^(traitors?|betray(al|als|s)?)$/, 'Byzantine'],
  [/^(harm|harmed|twisted)$/, 'damage, altered'],
  [/^(judge[sd]?|judging)$/, 'check'],
  [/^(planted|mistakes?)$/, 'injected bug'],
  [/^(story|happenings?)$/, 'summary, event'],
  [/^(luck|chance)$/, 'random, probability'],
  [/^(life|lives)$/, 'incarnation, heartbeat'],
  [/^(troubles?|obstacles?)$/, 'fault, problem'],
  [/^mend(s|ed)?$/, 'repair'],
  [/^wish(es)?$/, 'request, option'],
  [/^(strikes?|struck)$/, 'target'],
  [/^complains?$/, 'showError'],
  [/^scenes?$/, 'context'],
  [/^situations?$/, 'preset'],
  [/^outset$/, 'initial state'],
  [/^usual$/, 'default'],
]

/** The names that a page gives in code spans. A nonstandard property is allowed only if docs/released-names.md has it. */
export function releasedNamesOf(page: SourceText): ReadonlySet<string> {
  return new Set(page.text.match(/`[^`]+`/g)?.flatMap((span) => span.match(/\w+/g) ?? []))
}

/** Declarations with a nonstandard word. Only a property can be a released name; a variable can always be renamed. */
export function identifierOffences(files: readonly SourceText[], released: ReadonlySet<string>): string[] {
  return files.flatMap((file) =>
    nodesOf(file).flatMap((node) => {
      if (!ts.isMemberName(node) || !isDeclared(node)) return []
      if (!isVariable(node.parent) && released.has(node.text)) return []
      const words = node.text.split(/(?=[A-Z])|[#_]/).map((word) => word.toLowerCase())
      return identifierWords
        .filter(([nonstandard]) => words.some((word) => nonstandard.test(word)))
        .map(
          ([, standard]) => `${locationOf(file, node)}: "${node.text}" is nonstandard, write "${standard}"`,
        )
    }),
  )
}

/** Nonstandard terms in comments and in test titles. */
export function proseOffences(files: readonly SourceText[]): string[] {
  return files.flatMap((file) =>
    [...commentsOf(file), ...titlesOf(file)].flatMap(({ pos, end }) =>
      nonstandardTermsIn(syntaxOf(file).text.slice(pos, end)).map(
        (offence) => `${file.path}:${lineOf(file, pos)}: ${offence}`,
      ),
    ),
  )
}

function isVariable(node: ts.Node): boolean {
  return (
    ts.isVariableDeclaration(node) ||
    ts.isParameter(node) ||
    ts.isFunctionDeclaration(node) ||
    ts.isClassDeclaration(node) ||
    ts.isInterfaceDeclaration(node) ||
    ts.isTypeAliasDeclaration(node)
  )
}

function isDeclared(name: ts.MemberName): boolean {
  const { parent } = name
  const isMember = ts.isTypeElement(parent) || (ts.isClassElement(parent) && ts.isClassLike(parent.parent))
  return (isVariable(parent) || isMember) && (parent as ts.NamedDeclaration).name === name
}

function commentsOf(file: SourceText): ts.TextRange[] {
  const { text } = syntaxOf(file)
  const starts = new Set(nodesOf(file).map(({ pos }) => pos))
  return [...starts].flatMap((start) => ts.getLeadingCommentRanges(text, start) ?? [])
}

function titlesOf(file: SourceText): ts.TextRange[] {
  if (!file.path.startsWith('test/')) return []
  return nodesOf(file)
    .filter(ts.isCallExpression)
    .filter((call) => call.arguments.length > 1 && /^(it|test|describe)\b/.test(call.expression.getText()))
    .map(({ arguments: [title] }) => ({ pos: title!.getStart() + 1, end: title!.end - 1 }))
}
