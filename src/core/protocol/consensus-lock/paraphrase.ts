import type { Message } from '../../model/message.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { paraphraseRaft } from '../raft/info.ts'
import type { LockMessage } from './messages.ts'
import type { LockCommand } from './state.ts'

export function paraphrase(sent: Message): CatalogueText | null {
  const message = sent as LockMessage
  if ('message' in message) return paraphraseRaft(message.message, commandText)
  const withToken = (text: CatalogueText, token: number): CatalogueText =>
    token === 0 ? text : textFor('says.lock.withToken', { text, token })
  if (message.type === 'Ask') return textFor(requestKeys[message.request.kind])
  if (message.type === 'Granted') return withToken(textFor('says.lock.Granted'), message.grant.token)
  if (message.type === 'Fenced')
    return textFor('says.lock.Fenced', { token: message.token, highest: message.highest })
  if (message.type === 'Read') return withToken(textFor('says.lock.Get'), message.token)
  if (message.type === 'Write')
    return withToken(textFor('says.lock.Put', { value: message.value }), message.token)
  if (message.type === 'Value') return textFor('says.lock.Value', { value: message.value })
  return textFor(message.type === 'Written' ? 'says.lock.Stored' : `says.lock.${message.type}`)
}

export function subjectOf(sent: Message): string | null {
  const message = sent as LockMessage
  const part = message.type === 'Ask' ? message.request : message.type === 'Granted' ? message.grant : message
  // Alone, a counter's name would read as the client's.
  return 'lock' in part ? `counter ${part.lock}` : 'key' in part ? `counter ${part.key}` : null
}

export function isHousekeeping(sent: Message): boolean {
  const message = sent as LockMessage
  return message.type === 'KeptAlive' || (message.type === 'Ask' && message.request.kind === 'keepAlive')
}

/** As in the cells of On disk: `acquire x (n5/1)`. */
function commandText(command: LockCommand): string {
  if (command.kind === 'tick') return 'tick'
  const name = command.kind === 'keepAlive' ? 'renew' : command.kind
  return `${name}${'lock' in command ? ` ${command.lock}` : ''} (${command.session})`
}

const requestKeys = {
  keepAlive: 'says.lock.keepAlive',
  acquire: 'says.lock.Acquire',
  release: 'says.lock.Release',
}
