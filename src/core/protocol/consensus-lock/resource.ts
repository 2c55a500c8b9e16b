/** The protected resource: reads and writes by lock holders and clients, and the fencing check (CL-5). */
import { readFenced, registerRow, valueOf, writeFenced } from '../../model/algorithms/fenced-register.ts'
import type { NodeId } from '../../model/identity.ts'
import { note, persist, send } from '../_parts/effects.ts'
import type { MessageOf } from './messages.ts'
import type { ResourceNode } from './state.ts'

/**
 * Token 0 is a client's read without a lock. A holder's read raises the highest token, which is durable before the
 * value is sent.
 */
export function onRead(node: ResourceNode, from: NodeId, { id, key, token }: MessageOf<'Read'>): void {
  if (token === 0)
    return send(node, from, { type: 'Value', id, key, token, value: valueOf(node.register, key) })
  const answer = readFenced(node.register, node.rules, key, token)
  if (answer.kind === 'fenced') return rejectStaleToken(node, from, key, token, answer.highest)
  if (answer.marked) persistCell(node, key)
  note(node, { kind: 'shown', key, token })
  send(node, from, { type: 'Value', id, key, token, value: answer.value })
}

export function onWrite(node: ResourceNode, from: NodeId, { key, token, value }: MessageOf<'Write'>): void {
  const answer = writeFenced(node.register, node.rules, key, token, value)
  if (answer.kind === 'fenced') return rejectStaleToken(node, from, key, token, answer.highest)
  persistCell(node, key)
  note(node, { kind: 'wrote', key, token, value })
  send(node, from, { type: 'Written', key, token, value })
}

function persistCell(node: ResourceNode, key: string): void {
  persist(node, [
    {
      kind: 'put',
      table: 'cells',
      key,
      value: registerRow(node.register, key, node.rules.remembersTokens),
    },
  ])
}

function rejectStaleToken(node: ResourceNode, to: NodeId, key: string, token: number, highest: number): void {
  note(node, { kind: 'fenced', key, token, highest })
  send(node, to, { type: 'Fenced', key, token, highest })
}
