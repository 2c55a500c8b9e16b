/** The lies that the learner can tell on the board. None invents a request, because clients sign theirs. */
import type { Message } from '../../model/message.ts'
import type { Liar } from '../_parts/guide.ts'
import {
  falsify,
  nullDigest,
  signed,
  type PbftMessage,
  type PrePrepare,
  type Unsigned,
  type ViewChange,
} from './messages.ts'

type Lies = { [name: string]: () => PbftMessage }

/** The messages of the paper's normal case and view change. The rest only help a replica to catch up. */
const forgeable: readonly PbftMessage['type'][] = ['PrePrepare', 'Prepare', 'Commit', 'ViewChange', 'NewView']

export function lies(sent: Message, liar: Liar): Lies {
  const message = sent as PbftMessage
  if (message.from !== liar.self) return {}
  const victim = liar.nodes.findLast((node) => node !== liar.self && node !== liar.to)
  if (victim === undefined || !forgeable.includes(message.type)) return ownLies(message, liar)
  const forge = (): PbftMessage => signed(victim, liar.authenticator, message as Unsigned)
  return { ...ownLies(message, liar), forge }
}

/** Lies in the liar's own name, whose signatures are valid. */
function ownLies(message: PbftMessage, liar: Liar): Lies {
  const sign = (content: Unsigned) => (): PbftMessage => signed(liar.self, liar.authenticator, content)
  const other = (): PbftMessage => falsify(message, 'equivocate', liar)!
  if (message.type === 'Prepare' || message.type === 'Commit') return { 'other-request': other }
  if (message.type === 'Checkpoint') return { 'other-state': other }
  if (message.type === 'PrePrepare')
    return {
      ...(message.request !== null && { 'null-request': other }),
      'far-number': sign({ ...message, seq: message.seq + 10_000 }),
    }
  if (message.type === 'ViewChange')
    return {
      ...(message.prepared.length > 0 && { hide: other }),
      invent: () => withInventedCertificate(message, liar),
    }
  if (message.type !== 'NewView' || message.prePrepares.every(({ request }) => request === null)) return {}
  const nullAt = ({ seq }: PrePrepare): PrePrepare => nullOrder(message.view, seq, liar)
  return { replace: () => sign({ ...message, prePrepares: message.prePrepares.map(nullAt) })() }
}

/** The certificate lacks the PREPAREs, since the liar cannot sign for the backups. */
function withInventedCertificate(message: ViewChange, liar: Liar): ViewChange {
  const prepared = [{ prePrepare: nullOrder(message.view - 1, message.stable + 1, liar), prepares: [] }]
  return signed<ViewChange>(liar.self, liar.authenticator, { ...message, prepared })
}

function nullOrder(view: number, seq: number, { self, authenticator }: Liar): PrePrepare {
  return signed<PrePrepare>(self, authenticator, {
    type: 'PrePrepare',
    view,
    seq,
    digest: nullDigest,
    request: null,
  })
}
