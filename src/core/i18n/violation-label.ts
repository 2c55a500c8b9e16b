import { sentence, type Sentence } from '../model/sentence.ts'
import { cards } from '../protocol/cards.ts'
import { checkName } from './verdict-text.ts'

/** "Election Safety (R1) violated", as the title of a campaign's group. The cell's settings may choose another protocol. */
export function violationLabel(
  check: string,
  protocol: string,
  settings: readonly { readonly path: string; readonly value: unknown }[],
): Sentence {
  const id = settings.find(({ path }) => path === 'protocol')?.value ?? protocol
  return sentence('result.illegal', { name: checkName(check, cards.find((card) => card.id === id) ?? null) })
}
