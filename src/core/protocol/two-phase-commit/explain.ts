import type { Message } from '../../model/message.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { explainNote } from '../atomic-commitment/explain.ts'
import type { TwoPhaseMessage, TwoPhaseNote } from './messages.ts'

export function explain(note: Note, node: NodeId): CatalogueText | null {
  return explainNote('two-phase-commit', note as TwoPhaseNote, node)
}

export function paraphrase(sent: Message): CatalogueText | null {
  const message = sent as TwoPhaseMessage
  if (message.type === 'Vote') return textFor(`says.vote.${message.vote}`)
  if (message.type === 'Outcome') return textFor(`says.state.${message.outcome}`)
  const hasText = ['Prepare', 'Commit', 'Abort', 'Ack', 'Inquiry'].includes(message.type)
  return hasText ? textFor(`says.commit.${message.type}`) : null
}
