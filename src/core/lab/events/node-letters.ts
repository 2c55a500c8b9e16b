/** The letters by which event goals speak of the same node, as in "a follower crashes (node A), and restarts (node A)". */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { isEventGoal, nodeMembers, partyOf, type EventGoal, type NodeWords } from './event-goal.ts'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

export function letterAt(index: number): string | undefined {
  return alphabet[index]
}

/**
 * For each goal, the letters that say something beside the others: the letter occurs again, or another one has the same
 * role. Only those are graded and shown, as A, B and so on in the order of the goals.
 */
export function bindingLetters(goals: readonly { readonly kind: string }[]): NodeWords[] {
  const mentions = goals.map((goal) => (isEventGoal(goal) ? mentionsIn(goal) : []))
  const all = mentions.flat()
  const binding = all.filter(
    ({ letter, party }) => all.filter((other) => other.letter === letter || other.party === party).length > 1,
  )
  const inOrder = [...new Set(binding.map(({ letter }) => letter))]
  return mentions.map((own) =>
    Object.fromEntries(
      own
        .filter((one) => binding.includes(one))
        .map(({ member, letter }) => [member, letterAt(inOrder.indexOf(letter)) ?? `${letter}′`]),
    ),
  )
}

/** The words about the goal's nodes that stand beside it; null if any will do. */
export function nodesOfGoal(
  goal: { readonly kind: string },
  goals: readonly { kind: string }[],
): CatalogueText | null {
  if (!isEventGoal(goal)) return null
  return nodeWordsText({ ...bindingLetters(goals)[goals.indexOf(goal)], ...goal.nodes })
}

export function hasLetters(goal: { readonly kind: string }, goals: readonly { kind: string }[]): boolean {
  return Object.keys(bindingLetters(goals)[goals.indexOf(goal)] ?? {}).length > 0
}

/** `node A`, `from node n1 to node n3`; null without a word. */
export function nodeWordsText({ node, from, to }: NodeWords): CatalogueText | null {
  if (node !== undefined) return textFor('eventGoal.letters.node', { node })
  if (from !== undefined && to !== undefined) return textFor('eventGoal.letters.both', { from, to })
  if (from !== undefined) return textFor('eventGoal.letters.from', { from })
  return to === undefined ? null : textFor('eventGoal.letters.to', { to })
}

function mentionsIn({
  event,
  letters = {},
}: EventGoal): { member: string; letter: string; party: unknown }[] {
  return nodeMembers.flatMap((member) => {
    const letter = letters[member]
    return letter === undefined ? [] : { member, letter, party: partyOf(event, member) }
  })
}
