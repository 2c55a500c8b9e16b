/** A member's face: the peers that it suspects or has declared dead. */
import type { Chip, NodeFace } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { FaceContext } from '../contract.ts'
import { chipsRow, headOf, textRow } from '../_parts/face.ts'
import { opinionsOf } from '../../detect/detector.ts'
import type { MembershipNode } from './state.ts'

const peersMax = 4
const marks = { alive: null, suspect: 'open', dead: 'refused' } as const

export function face({ detector }: MembershipNode, { view, isUp }: FaceContext): NodeFace {
  // Opinions are not on disk.
  if (!isUp) return { ...headOf(view), rows: [textRow('membership.peers', null)] }
  const opinions = opinionsOf(detector)
  const doubted = opinions.filter(({ state }) => state !== 'alive')
  const chips = [...new Set([...doubted, ...opinions])]
    .slice(0, peersMax)
    .map(({ node, state, incarnation }): Chip => {
      const value = textFor(`detector.state.${state}`)
      const first = incarnation !== null && incarnation > 1 ? `${node}(${incarnation})` : node
      return {
        name: node,
        text: textFor('text.spaced', { first, second: value }),
        value,
        mark: marks[state],
      }
    })
  const nodes = doubted
    .slice(0, 2)
    .map(({ node }) => node)
    .join(', ')
  const peers = {
    chips,
    omitted: opinions.length - chips.length,
    openMeaning: textFor('face.open.suspected'),
  }
  return {
    ...headOf(view),
    subtitle: textFor('face.membership.suspects', { count: doubted.length, nodes }),
    ...(view.epochText !== null && { detail: view.epochText }),
    rows: [chipsRow('membership.peers', peers, 'none')],
  }
}
