import type { NodeView } from '../../model/display/node-view.ts'
import type { TemplateNode } from './state.ts'

/** Returns a node's state for display. The role `usher` is a node that only redirects clients to the owner. */
export function describe(node: TemplateNode): NodeView {
  const isOwner = node.self === node.owner
  return {
    role: `template.role.${isOwner ? 'owner' : 'usher'}`,
    shape: isOwner ? 'leader' : 'follower',
    leads: isOwner,
    epoch: 1,
    epochText: null,
    leader: node.owner,
    progress: { decided: node.sessions.size, length: node.sessions.size },
    facts: [{ label: 'template.fact.sessions', value: String(node.sessions.size) }],
    log: [],
    trouble: null,
    store: Object.fromEntries(node.store.values),
  }
}
