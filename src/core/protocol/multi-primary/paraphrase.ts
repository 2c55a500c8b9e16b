import { stampText } from '../../model/crdt/lww-register.ts'
import type { Message } from '../../model/message.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { MultiPrimaryMessage } from './messages.ts'

export function paraphrase(sent: Message): CatalogueText | null {
  const message = sent as MultiPrimaryMessage
  if (message.type === 'Digest') return textFor('says.multiPrimary.Digest')
  if (message.type === 'State')
    return textFor('says.multiPrimary.State', { keys: message.copies.map(({ key }) => key).join(', ') })
  const { counter, key, change } = message.update
  const value = 'value' in change ? change.value : 'element' in change ? change.element : null
  return textFor(`says.multiPrimary.Update.${change.kind}`, {
    counter,
    key,
    value: JSON.stringify(value),
    ...(change.kind === 'write' && { timestamp: stampText(change.stamp) }),
  })
}
