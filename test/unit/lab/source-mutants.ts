/** Mutates a protocol's source by rule: each mutant removes one wait, or weakens one quorum or bound. */
import ts from 'typescript'
import { descendantsOf } from '../../tidy/syntax.ts'

export interface SourceMutant {
  /** The enclosing function and the change, as `onRequestVote: isBehind → false`. */
  readonly name: string
  readonly source: string
}

type Change = readonly [node: ts.Node, replacement: string]

const rules: readonly ((node: ts.Node) => Change[])[] = [
  // A guard that returns or skips never holds, and a condition for an action always does.
  (node) => {
    if (!ts.isIfStatement(node) || node.elseStatement !== undefined) return []
    const { expression, thenStatement: then } = node
    if (ts.isReturnStatement(then) || ts.isContinueStatement(then))
      return operandsOf(expression, ts.SyntaxKind.BarBarToken).map((operand) => [operand, 'false'])
    return isBinary(expression, ts.SyntaxKind.AmpersandAmpersandToken) ? [] : [[expression, 'true']]
  },
  // One of two conditions is enough.
  (node) =>
    isBinary(node, ts.SyntaxKind.AmpersandAmpersandToken)
      ? [node.left, node.right].map((operand) => [operand, 'true'])
      : [],
  // The first item of a queue is taken, ready or not.
  (node) => (calls(node, /\.find$/) ? [[node.arguments[0]!, '() => true']] : []),
  // Nothing waits for the disk.
  (node) =>
    calls(node, /^ctx\.persist$/) ? [[node, `void [${node.arguments.map(textOf).join(', ')}]`]] : [],
  // A bound is lifted.
  (node) => (calls(node, /^Math\.(min|max)$/) ? node.arguments.map((kept) => [node, textOf(kept)]) : []),
  // A majority is one node smaller.
  (node) =>
    isBinary(node, ts.SyntaxKind.SlashToken) && textOf(node.right) === '2'
      ? [[node, `(${textOf(node)} - 1)`]]
      : [],
  // A broadcast leaves out a node.
  (node) =>
    calls(node, /^ctx\.send$/) && /^ctx\.(nodes|peers)$/.test(textOf(node.arguments[0]!))
      ? [[node.arguments[0]!, `${textOf(node.arguments[0]!)}.slice(1)`]]
      : [],
]

export function mutantsOf(source: string): SourceMutant[] {
  const tree = ts.createSourceFile('solution.ts', source, ts.ScriptTarget.ES2023, true)
  const counts = new Map<string, number>()
  return descendantsOf(tree)
    .flatMap((node) => rules.flatMap((rule) => rule(node)))
    .map(([node, replacement]) => {
      const name = `${functionNameOf(node)}: ${textOf(node)} → ${replacement}`
      const count = (counts.get(name) ?? 0) + 1
      counts.set(name, count)
      return {
        name: count === 1 ? name : `${name} #${count}`,
        source: source.slice(0, node.getStart()) + replacement + source.slice(node.getEnd()),
      }
    })
}

function textOf(node: ts.Node): string {
  return node.getText()
}

function isBinary(node: ts.Node, operator: ts.SyntaxKind): node is ts.BinaryExpression {
  return ts.isBinaryExpression(node) && node.operatorToken.kind === operator
}

function operandsOf(node: ts.Node, operator: ts.SyntaxKind): ts.Node[] {
  return isBinary(node, operator)
    ? [node.left, node.right].flatMap((side) => operandsOf(side, operator))
    : [node]
}

function calls(node: ts.Node, callee: RegExp): node is ts.CallExpression {
  return ts.isCallExpression(node) && callee.test(textOf(node.expression))
}

function functionNameOf(node: ts.Node): string {
  const owner = ts.findAncestor(
    node,
    (outer) => ts.isFunctionDeclaration(outer) || ts.isMethodDeclaration(outer),
  )
  return owner?.name?.getText() ?? 'top level'
}
