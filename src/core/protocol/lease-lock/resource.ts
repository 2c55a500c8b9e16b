/** The protected resource: counters that workers read and write, with a fencing check that rejects stale tokens. */
import type { NodeId } from '../../model/identity.ts'
import { note, send } from '../_parts/effects.ts'
import { persistCell } from './durability.ts'
import type { MessageOf } from './messages.ts'
import type { Resource } from './state.ts'

const emptyCell = { value: 0, highest: 0, version: 0 }

/** LL-5: a read also raises the highest token, so that an earlier holder's write cannot succeed after it. */
export function onGet(resource: Resource, from: NodeId, { key, owner, token, id }: MessageOf<'Get'>): void {
  const { value, highest } = resource.cells.get(key) ?? emptyCell
  if (owner !== null) {
    if (isStale(resource, token, highest)) return rejectStaleToken(resource, from, key, id, token, highest)
    if (token > highest && checksTokens(resource) && resource.rules.fencesReads)
      persistCell(resource, key, value, token)
    note(resource, { kind: 'accepted', key, token, access: 'read', value, worker: from })
    resource.say?.('readAllowed', { value, token, highest, checks: checksTokens(resource) })
  } else resource.say?.('readWithoutLock', { value })
  send(resource, from, { type: 'Value', key, id, value, version: versionOf(resource, key) })
}

export function onPut(resource: Resource, from: NodeId, { key, token, value, id }: MessageOf<'Put'>): void {
  const { highest } = resource.cells.get(key) ?? emptyCell
  if (isStale(resource, token, highest)) return rejectStaleToken(resource, from, key, id, token, highest)
  persistCell(resource, key, value, checksTokens(resource) ? Math.max(token, highest) : highest)
  note(resource, { kind: 'accepted', key, token, access: 'write', value, worker: from })
  resource.say?.('writeAllowed', { value, token, highest, checks: checksTokens(resource) })
  send(resource, from, { type: 'Stored', key, id, version: versionOf(resource, key) })
}

function versionOf({ cells }: Resource, key: string): number {
  return (cells.get(key) ?? emptyCell).version
}

function checksTokens({ rules, settings }: Resource): boolean {
  return rules.fences(settings.variant)
}

function isStale(resource: Resource, token: number, highest: number): boolean {
  return checksTokens(resource) && token < highest
}

function rejectStaleToken(
  resource: Resource,
  to: NodeId,
  key: string,
  id: number,
  token: number,
  highest: number,
): void {
  resource.fenced++
  resource.say?.('fenced', { token, highest })
  note(resource, { kind: 'fenced', key, token, highest, worker: to })
  send(resource, to, { type: 'Fenced', key, id, token, highest })
}
