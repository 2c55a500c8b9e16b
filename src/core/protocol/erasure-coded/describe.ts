import { abbreviateStore, type LogRow, type NodeView } from '../../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { fragmentWith, sizeOf, tagText } from './fragments.ts'
import { suspectsOf } from './peers.ts'
import { indexOf, roleOf, type ErasureNode, type Share } from './state.ts'

const rowsMax = 50
const digitsShown = 8

export function describe(node: ErasureNode): NodeView {
  const { settings, shares, missing } = node
  const finalized = [...shares].filter(([, share]) => share.finalized !== null)
  const fragments = [...shares.values()].flatMap((share) => share.fragments)
  const facts = {
    code: `${settings.k} + ${settings.m}`,
    fragment: `${indexOf(node, node.self) + 1} / ${node.nodes.length}`,
    bytes: fragments.reduce((sum, fragment) => sum + sizeOf(fragment), 0),
    missing: missing.size,
    suspects: suspectsOf(node).join(', ') || '–',
  }
  return {
    role: roleOf(node),
    shape: 'follower',
    leads: false,
    epoch: 0,
    epochText: null,
    leader: null,
    progress: { decided: finalized.length - missing.size, length: finalized.length },
    facts: Object.entries(facts).map(([name, value]) => ({
      label: `erasure-coded.fact.${name}`,
      value: String(value),
    })),
    log: finalized.slice(-rowsMax).map(([key, share]) => logRowOf(key, share)),
    trouble: problemOf(node),
    store: abbreviateStore(new Map(finalized.map(([key, share]) => [key, dataOf(share)]))),
  }
}

function dataOf({ fragments, finalized }: Share): string | null {
  return fragmentWith(fragments, finalized)?.data ?? null
}

function logRowOf(key: string, share: Share): LogRow {
  const data = dataOf(share)
  return {
    index: key,
    epoch: tagText(share.finalized),
    text: data === null ? '?' : `${data.slice(0, digitsShown)}${data.length > digitsShown ? '…' : ''}`,
    status: data === null ? 'tentative' : share.isSettled ? 'applied' : 'decided',
  }
}

function problemOf(node: ErasureNode): CatalogueText | null {
  const { unrecoverable, missing, settings, nodes } = node
  if (!node.isMember) return textFor('erasure-coded.trouble.joining')
  if (unrecoverable.size > 0) return textFor('erasure-coded.trouble.lost', { count: unrecoverable.size })
  const suspects = suspectsOf(node)
  const reachable = nodes.length - suspects.length
  if (reachable < settings.w) {
    const values = { nodes: suspects.join(', '), reachable, k: settings.k, w: settings.w }
    return textFor(
      reachable < settings.k ? 'erasure-coded.trouble.noReads' : 'erasure-coded.trouble.noWrites',
      values,
    )
  }
  return missing.size > 0 ? textFor('erasure-coded.trouble.missing', { count: missing.size }) : null
}
