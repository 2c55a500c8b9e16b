import type { Message } from '../../model/message.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { explainNote, paraphraseCommitment } from '../_parts/atomic-commitment/explain.ts'
import type { TwoPhaseMessage, TwoPhaseNote } from './messages.ts'

export function explain(note: Note, node: NodeId): CatalogueText | null {
  return explainNote('two-phase-commit', note as TwoPhaseNote, node)
}

export function paraphrase(sent: Message): CatalogueText {
  const message = sent as TwoPhaseMessage
  return message.type === 'Outcome' ? textFor(`says.state.${message.outcome}`) : paraphraseCommitment(message)
}
