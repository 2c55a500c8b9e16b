/** Words the event that a goal asks for. */
import { unreachable } from '../../base/unreachable.ts'
import { fieldName, messageName } from '../../model/display/message-names.ts'
import { moveRoles } from '../../model/meaning.ts'
import type { Operation } from '../../model/operation.ts'
import { describeRequest } from '../../model/display/request-text.ts'
import { ruleTitleKey } from '../../protocol/_parts/guide.ts'
import { momentText, roleText } from '../../protocol/_parts/role-text.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import { textFor, verbatim, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventPattern, Party } from './event-goal.ts'

/** Without a capital: `the coordinator crashes right after a yes vote is on disk`. */
export function eventText(event: EventPattern, info: ProtocolInfo): CatalogueText {
  const who = (party: Party | undefined): CatalogueText => {
    const role = moveRoles.find((one) => one === party)
    if (role !== undefined) return roleText(role, info)
    return party === undefined ? textFor('eventGoal.anyNode') : verbatim(party)
  }
  const at = (what: CatalogueText, node: Party | undefined): CatalogueText =>
    node === undefined ? what : textFor('eventGoal.at', { what, node: who(node) })
  switch (event.kind) {
    case 'request': {
      const { operation, outcome, value, node } = event
      const name = typeof operation['f'] === 'string' ? operation['f'] : '…'
      const isWhole = Object.keys(operation).length > 1
      const request = at(
        textFor('eventGoal.request', {
          request: isWhole ? describeRequest(operation as unknown as Operation) : name,
        }),
        node,
      )
      if (value === undefined) return textFor('eventGoal.outcome', { request, outcome })
      const result = value === null ? textFor('board.noValue') : verbatim(JSON.stringify(value))
      return textFor('eventGoal.returns', { request, result })
    }
    case 'moment':
      return at(momentText(event.moment), event.node)
    case 'role':
      return textFor('eventGoal.role', { node: who(event.node), role: event.role })
    case 'decision':
      return textFor('eventGoal.decision', { node: who(event.node), decision: event.decision })
    case 'overwrite':
      return at(textFor('eventGoal.overwrite'), event.node)
    case 'split':
      return textFor('eventGoal.split')
    case 'sent':
    case 'lost': {
      const ends = Number(event.from !== undefined) + 2 * Number(event.to !== undefined)
      const values = { type: messageText(event, info), from: who(event.from), to: who(event.to) }
      const message = textFor(`eventGoal.${event.kind}`, {
        ...values,
        ends: ['none', 'from', 'to', 'both'][ends]!,
      })
      if (event.kind === 'lost' || event.rule === undefined) return message
      return textFor('eventGoal.byRule', { message, rule: textFor(ruleTitleKey(info.id, event.rule)) })
    }
    case 'fault': {
      const isOfNode = event.node !== undefined || ['crash', 'pause'].includes(event.fault)
      const kind = isOfNode ? event.fault.replaceAll('-', '') : 'anywhere'
      const fault = textFor('eventGoal.fault', {
        kind,
        node: who(event.node),
        fault: `fault.kind.${event.fault}`,
      })
      if (event.after === undefined) return fault
      return textFor('eventGoal.faultAfter', { fault, moment: momentText(event.after) })
    }
    case 'heal':
      return textFor(event.node === undefined ? 'eventGoal.heal' : 'eventGoal.healAt', {
        node: who(event.node),
        kind: event.fault.replaceAll('-', ''),
        fault: `fault.kind.${event.fault}`,
      })
    default:
      return unreachable(event)
  }
}

/** `Accepted(value: "B")`. */
function messageText(event: EventPattern & { kind: 'sent' | 'lost' }, info: ProtocolInfo): CatalogueText {
  const fields = Object.entries((event.kind === 'sent' && event.fields) || {}).map(
    ([name, value]) => `${fieldName(info, event.type, name)}: ${JSON.stringify(value)}`,
  )
  return verbatim(messageName(info, event.type) + (fields.length === 0 ? '' : `(${fields.join(', ')})`))
}
