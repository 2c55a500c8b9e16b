import type { Message } from '../../model/message.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { explainNote, paraphraseCommitment } from '../_parts/atomic-commitment/explain.ts'
import type { ThreePhaseMessage, NoteOf, ThreePhaseNote } from './messages.ts'

export function explain(rawNote: Note, node: NodeId): CatalogueText | null {
  const note = rawNote as ThreePhaseNote
  if (note.kind === 'staged') return null
  if (note.kind === 'terminating') {
    return textFor('three-phase-commit.note.terminating', { node, txid: note.txid, suspect: note.suspect })
  }
  if (note.kind === 'split') {
    const decisions = { own: decisionKey(note.own), theirs: decisionKey(note.theirs) }
    return textFor('three-phase-commit.note.split', {
      node,
      txid: note.txid,
      other: note.other,
      ...decisions,
    })
  }
  const without = note.kind === 'decided' ? explainDecision(note, node) : null
  return without ?? explainNote('three-phase-commit', note, node)
}

export function statesText(states: NoteOf<'decided'>['states']): CatalogueText | string {
  const texts = Object.entries(states).map(([site, state]) =>
    textFor('text.spaced', { first: site, second: textFor(`three-phase-commit.state.${state}`) }),
  )
  return texts.length === 0 ? '' : texts.reduce((first, second) => textFor('text.clauses', { first, second }))
}

/** A decision made without the coordinator, or without a site that it waited for. */
function explainDecision(note: NoteOf<'decided'>, node: NodeId): CatalogueText | null {
  const { txid, by, without } = note
  const decision = decisionKey(note.decision)
  const crashed = without.join(' ')
  if (by === 'termination') {
    const key = without.length === 0 ? 'terminated' : 'terminatedWithout'
    const values = { node, txid, decision, crashed, states: statesText(note.states) }
    return textFor(`three-phase-commit.note.${key}`, values)
  }
  if (by === 'total failure') return textFor('three-phase-commit.note.recovered', { node, txid, decision })
  if (by !== 'acknowledgements' || without.length === 0) return null
  return textFor('three-phase-commit.note.committedWithout', { node, txid, crashed })
}

export function decisionKey(decision: string): string {
  return `three-phase-commit.decision.${decision}`
}

export function paraphrase(sent: Message): CatalogueText {
  const message = sent as ThreePhaseMessage
  return message.type === 'StateReport'
    ? textFor(`says.state.${message.state}`)
    : paraphraseCommitment(message)
}
