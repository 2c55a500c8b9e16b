/** Names the user's own clients in a text. */
import { isOwnClient } from '../model/identity.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { commaList, nameList } from './name-list.ts'

/** More clients than this are counted. */
const namedMax = 5

/** `c1, c2 and your client`. */
export function clientList(clients: readonly string[]): CatalogueText | string {
  if (clients.length > namedMax) return textFor('comparison.value.clients', { value: clients.length })
  const others = clients.filter((client) => !isOwnClient(client))
  if (others.length === clients.length) return nameList(clients)
  const yours = textFor('clients.yours.count', { count: clients.length - others.length })
  return others.length === 0 ? yours : textFor('story.list.last', { first: commaList(others), second: yours })
}

/**
 * Replaces the ids of the user's own clients (u1, u2, …) by a name, at any depth. The screen never shows these ids.
 * `mayBeClient` tells the values that can hold one, by their names.
 */
export function withOwnClientNamed(
  { key, values }: CatalogueText,
  mayBeClient = (name: string): boolean => ['client', 'reader', 'writer'].includes(name),
): CatalogueText {
  const named = Object.entries(values).map(([name, value]) => {
    if (typeof value === 'object') return [name, withOwnClientNamed(value, mayBeClient)] as const
    const isOwn = mayBeClient(name) && isOwnClient(String(value))
    return [name, isOwn ? textFor('clients.yours') : value] as const
  })
  return textFor(key, Object.fromEntries(named))
}
