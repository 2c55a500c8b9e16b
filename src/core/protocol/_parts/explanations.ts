/** The explanations of a protocol's settings and roles, for the app, the terminal and the JSON Schema. */
import type { NodeId } from '../../model/identity.ts'
import { hasMessage } from '../../text/catalogue.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo, RoleDeclaration } from '../contract.ts'
import { systemProtocol } from '../_external/system-manifest.ts'

export interface ExplainedRole {
  /** The catalogue key of its name. */
  readonly key: string
  /** One for each group that has the role. */
  readonly declarations: readonly RoleDeclaration[]
  /** Its nodes in words: `n1`, `one of n2–n4`. */
  readonly placement: CatalogueText
  readonly explanation: CatalogueText
}

/**
 * A setting's own explanation, or that of a setting which several protocols have. Null for a user's protocol or system,
 * where the same name may mean something else.
 */
export function settingExplanation(
  { id, code }: Pick<ProtocolInfo, 'id' | 'code'>,
  name: string,
): CatalogueText | null {
  if (code !== undefined || id === systemProtocol) return null
  const key = [`setting.${id}.${name}`, `setting.shared.${name}`].find(hasMessage)
  return key === undefined ? null : textFor(key)
}

/** Null for the roles of a user's protocol or system. */
export function roleExplanation({ key }: Pick<RoleDeclaration, 'key'>): CatalogueText | null {
  const explanationKey = `role.${key.replace('.role.', '.')}`
  return hasMessage(explanationKey) ? textFor(explanationKey) : null
}

/** The roles that have an explanation, in the order of their declaration. */
export function explainRoles(roles: readonly RoleDeclaration[]): ExplainedRole[] {
  return [...new Set(roles.map(({ key }) => key))].flatMap((key) => {
    const explanation = roleExplanation({ key })
    if (explanation === null) return []
    const declarations = roles.filter((role) => role.key === key)
    const placement = declarations
      .map(placementOf)
      .reduce((first, second) => textFor('story.list', { first, second }))
    return { key, declarations, placement, explanation }
  })
}

function placementOf({ holders, nodes, initial, group }: RoleDeclaration): CatalogueText {
  if (nodes.length === 0) return textFor('role.holders.none')
  const isCertain = holders === 'all' || (holders === 'one' && nodes.length === 1)
  const text = isCertain
    ? textFor('text.plain', { text: nodeRanges(nodes) })
    : textFor(`role.holders.${nodes.length === 1 ? 'atTimes' : holders}`, { nodes: nodeRanges(nodes) })
  if (group !== undefined) return textFor('role.holders.inGroup', { nodes: text, group })
  if (initial === undefined || isCertain) return text
  return initial.length === 0
    ? textFor('role.holders.notInitially', { nodes: text })
    : textFor('role.holders.initially', { nodes: text, initial: nodeRanges(initial) })
}

/** `n1, n4–n6`. */
function nodeRanges(nodes: readonly NodeId[]): string {
  const numbers = nodes.map((node) => Number(node.slice(1))).sort((a, b) => a - b)
  const firsts = numbers.filter((number) => !numbers.includes(number - 1))
  const lasts = numbers.filter((number) => !numbers.includes(number + 1))
  return firsts.map((first, i) => (first === lasts[i] ? `n${first}` : `n${first}–n${lasts[i]}`)).join(', ')
}
