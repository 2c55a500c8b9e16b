import { messagesPerSecond, opinionsOf, suspicionsIn } from '../../detect/detector.ts'
import type { Opinion } from '../../detect/opinion.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { MembershipNode } from './state.ts'

/**
 * A node's state for display. Its progress ring shows the share of peers it trusts, and it is shown as blocked if it
 * suspects more than half.
 */
export function describe(node: MembershipNode): NodeView {
  const opinions = opinionsOf(node.detector)
  const suspected = opinions.filter(({ state }) => state !== 'alive')
  const isIsolated = suspected.length * 2 > opinions.length
  return {
    role: 'membership.role.member',
    shape: isIsolated ? 'blocked' : 'follower',
    leads: false,
    epoch: 0,
    epochText: epochText(node),
    leader: null,
    progress: { decided: opinions.length - suspected.length, length: opinions.length },
    facts: factsOf(node, opinions, suspected),
    log: opinions.slice(0, 50).map((opinion) => ({
      index: opinion.node,
      epoch: `detector.state.${opinion.state}`,
      text: `${opinion.level.toFixed(2)}${opinion.incarnation === null ? '' : ` #${opinion.incarnation}`}`,
      status: opinion.state === 'alive' ? 'applied' : opinion.state === 'dead' ? 'decided' : 'tentative',
    })),
    trouble: isIsolated
      ? textFor('membership.trouble.alone', {
          node: node.self,
          doubted: suspected.length,
          of: opinions.length,
        })
      : null,
    store: Object.fromEntries(opinions.map((opinion) => [opinion.node, `detector.state.${opinion.state}`])),
    suspects: suspicionsIn(opinions),
  }
}

function epochText({ detector }: MembershipNode): CatalogueText | null {
  return detector.kind === 'swim' ? textFor('membership.incarnation', { number: detector.incarnation }) : null
}

function factsOf(
  { detector }: MembershipNode,
  opinions: readonly Opinion[],
  suspected: readonly Opinion[],
): NodeView['facts'] {
  const text = (list: readonly Opinion[]): string =>
    list.map(({ node, level }) => `${node} ${level.toFixed(1)}`).join(', ') || '–'
  return [
    {
      label: 'membership.fact.detector',
      value: `membership.config.detector.${detector.context.settings.kind}`,
      isKey: true,
    },
    { label: 'detector.fact.suspects', value: text(suspected) },
    { label: 'detector.fact.levels', value: text(opinions.slice(0, 12)) },
    ...(detector.kind === 'swim'
      ? [{ label: 'detector.fact.incarnation', value: String(detector.incarnation) }]
      : []),
    { label: 'detector.fact.rate', value: messagesPerSecond(detector).toFixed(1) },
  ]
}
