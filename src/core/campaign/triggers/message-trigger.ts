import { unreachable } from '../../base/unreachable.ts'
import { isClient } from '../../model/identity.ts'
import type { EventOf } from '../../trace/event.ts'
import { attack, restart } from './attacks.ts'
import { isAcknowledgement, type Trigger, type TriggerContext, type TriggerFault } from './trigger.ts'

type Action = 'drop' | 'delay' | 'duplicate' | 'restart-sender' | 'restart-receiver' | 'attack-sender'

interface Rule {
  readonly action: Action | null
  readonly lateMs: number
  /** A token bucket, which limits the actions per second. */
  tokens: number
  refilledUs: number
}

const tokensMax = 4
const usPerToken = 100_000

const actions: {
  readonly [action in Action]: { readonly requires: readonly TriggerFault[]; readonly tokens: number }
} = {
  drop: { requires: ['loss'], tokens: 1 },
  delay: { requires: ['delay', 'reorder'], tokens: 1 },
  duplicate: { requires: ['duplicate', 'reorder'], tokens: 1 },
  'restart-sender': { requires: ['crash'], tokens: 2 },
  'restart-receiver': { requires: ['crash'], tokens: 2 },
  'attack-sender': { requires: [], tokens: tokensMax },
}

/**
 * Draws an action for each type of message, and applies it a few times per second. The limit is per type, so a rare
 * message such as a vote gets as much attention as a heartbeat.
 */
export function messageTrigger(context: TriggerContext): Trigger {
  const { allowed, random } = context
  const possible = (Object.keys(actions) as Action[]).filter((action) =>
    actions[action].requires.every((fault) => allowed.includes(fault)),
  )
  const rules = new Map<string, Rule>()
  const drawRule = (): Rule => ({
    action: random.chance(0.5) ? random.pick(possible) : null,
    lateMs: random.pick([100, 400, 1000]),
    tokens: tokensMax,
    refilledUs: 0,
  })
  return (event) => {
    if (event.kind !== 'sent' || isClient(event.from) || event.from === event.to) return
    if (isClient(event.to) && !isAcknowledgement(event)) return
    const rule = rules.getOrInsertComputed(event.message.type, drawRule)
    rule.tokens = Math.min(tokensMax, rule.tokens + (event.timeUs - rule.refilledUs) / usPerToken)
    rule.refilledUs = event.timeUs
    if (rule.action === null || rule.tokens < actions[rule.action].tokens || !random.chance(0.5)) return
    rule.tokens -= actions[rule.action].tokens
    apply(context, rule.action, event, random.integer(1, rule.lateMs))
  }
}

function apply(
  context: TriggerContext,
  action: Action,
  { id, from, to }: EventOf<'sent'>,
  lateMs: number,
): void {
  const { nemesis, random } = context
  switch (action) {
    case 'drop':
      return nemesis.handle(id, { kind: 'drop' })
    case 'delay':
      return nemesis.handle(id, { kind: 'delay', byMs: lateMs })
    case 'duplicate':
      return nemesis.handle(id, { kind: 'double', afterMs: lateMs })
    case 'restart-sender':
      return restart(context, from)
    case 'restart-receiver':
      return restart(context, isClient(to) ? from : to)
    case 'attack-sender':
      return void attack(context, ['isolate', 'crash', 'pause', 'lag'], from, {
        forMs: random.integer(100, 400),
      })
    default:
      return unreachable(action)
  }
}
