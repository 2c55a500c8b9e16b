/** Failure detection on the board: the members' opinions beside the truth, which none of them can see. */
import { opinionsOf } from '../../detect/detector.ts'
import type { OpinionState } from '../../detect/opinion.ts'
import type { Fact } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { namesText, type Guide } from '../_parts/guide.ts'
import { questions, reasons, rewordedBy, type MembershipReason } from './reasons.ts'
import type { MembershipNode } from './state.ts'

export const guide: Guide<MembershipNode, MembershipReason> = {
  area: 'membership',
  reasons,
  rewordedBy,
  questions,
  isIdleTimer: ({ detector }, timer) =>
    timer === 'direct' && detector.kind === 'swim' && detector.probe?.isAnswered !== false,
  createObserver: () => ({ facts: (nodes, _, { down }) => facts(nodes, down) }),
}

function facts(nodes: readonly MembershipNode[], down: readonly NodeId[]): Fact[] {
  const running = nodes.filter(({ self }) => !down.includes(self))
  if (running.length === 0)
    return [
      {
        id: 'nobodyLeft',
        nodes: [],
        tone: 'warning',
        text: textFor('fact.membership.nobodyLeft'),
        rules: [],
      },
    ]
  return nodes.flatMap(({ self: node }): Fact[] => {
    const thinking = (state: OpinionState): NodeId[] =>
      running
        .filter(({ detector }) => opinionsOf(detector).some((of) => of.node === node && of.state === state))
        .map(({ self }) => self)
    const fact = (id: string, tone: Fact['tone'], others: readonly NodeId[]): Fact[] => {
      if (others.length === 0) return []
      const text = textFor(`fact.membership.${id}`, { node, others: namesText(others) })
      return [{ id, nodes: [node], tone, text, rules: [] }]
    }
    if (!down.includes(node))
      return [
        ...fact('takenForDead', 'bad', thinking('dead')),
        ...fact('suspected', 'warning', thinking('suspect')),
      ]
    const unaware = thinking('alive')
    if (unaware.length > 0) return fact('unnoticed', 'warning', unaware)
    return fact(
      'noticed',
      'good',
      running.map(({ self }) => self),
    )
  })
}
