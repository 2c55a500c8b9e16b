import { textFor } from '../../text/catalogue-text.ts'
import type { Response } from '../../model/envelope.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { DurabilityRule } from '../../trace/durability-rule.ts'
import type { Trace } from '../../trace/trace.ts'
import { ByzantineNodes } from '../../trace/byzantine-nodes.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { CheckSetup } from './check-setup.ts'
import { limitReached } from '../limit-messages.ts'
import { eventsPerReport, isLightRecording, lightRecordingVerdict } from './recording.ts'
import { ShadowDisk } from './shadow-disk.ts'
import { timeText } from '../time-text.ts'
import { formatText } from '../../text/format.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'

const check = 'durable-before-send'

/**
 * Checks that every message left only after the state it depends on was durable at its sender. Each message is
 * checked against the protocol's durability rules and the disk as the trace shows it at that moment, so no crash is
 * needed to find the bug. A node is exempt from the moment it becomes Byzantine.
 */
export function checkDurableBeforeSend(
  setup: CheckSetup,
  trace: Trace,
  budget: CheckBudget,
  progress: (part: number) => void = () => {},
): Verdict {
  if (isLightRecording(trace)) return lightRecordingVerdict(check)
  const fold = new DurabilityFold(setup)
  let eventCount = 0
  for (const event of trace) {
    if (++eventCount % eventsPerReport === 0) progress(eventCount / trace.length)
    if (!budget.spend()) return { check, ...limitReached(budget), witness: noWitness }
    if (fold.observe(event)) break
  }
  return fold.verdict
}

/** Checks the same property incrementally, one event at a time. */
export class DurabilityFold {
  readonly #rules = new Map<string, DurabilityRule[]>()
  readonly #ruleCount: number
  readonly #disks: ReadonlyMap<string, ShadowDisk>
  readonly #byzantine = new ByzantineNodes()
  /** Each client's latest request. */
  readonly #requests = new Map<string, EventOf<'invoked'>>()
  #messages = 0
  #violation: Verdict | null = null

  constructor({ durability, nodes, tables }: CheckSetup) {
    for (const rule of durability)
      this.#rules.set(rule.message, [...(this.#rules.get(rule.message) ?? []), rule])
    this.#ruleCount = durability.length
    this.#disks = new Map(nodes.map((node) => [node, new ShadowDisk(tables)]))
  }

  /** Processes one event. Returns true once a rule is violated; later events do not change that. */
  observe(event: TraceEvent): boolean {
    if (this.#violation !== null) return true
    if (this.#ruleCount === 0) return false
    const { kind } = event
    if (kind === 'sent') this.#checkMessage(event)
    else if (kind === 'invoked') this.#requests.set(event.client, event)
    else if (kind === 'injected') this.#byzantine.observe(event)
    else if (kind === 'wrote' || kind === 'synced' || 'node' in event)
      this.#disks.get(event.node)?.observe(event)
    return this.#violation !== null
  }

  get verdict(): Verdict {
    if (this.#violation !== null) return this.#violation
    const messages = this.#messages
    const witness = { ...noWitness, data: { messages, rules: this.#ruleCount } }
    return { check, answer: 'ok', sentence: textFor('durable-before-send.ok', { messages }), witness }
  }

  #checkMessage(event: EventOf<'sent'>): void {
    const { from, to, message } = event
    const rules = this.#rules.get(message.type)
    if (rules === undefined) return
    const disk = this.#disks.get(from)
    if (disk === undefined || this.#byzantine.has(from)) return
    this.#messages++
    const latest = message.type === 'Response' ? this.#requests.get(to) : undefined
    const request = latest && latest.op === (message as Response).seq ? latest.operation : undefined
    for (const rule of rules) {
      const missing = rule.missing(message, disk.image, from, to, request)
      // Reports the last three writes that preceded the message and were not durable when it left.
      if (missing !== null) this.#violation ??= violationVerdict(event, rule, missing, disk.pending.slice(-3))
    }
  }
}

function violationVerdict(
  event: EventOf<'sent'>,
  rule: DurabilityRule,
  missing: CatalogueText,
  unsyncedWrites: readonly EventOf<'wrote'>[],
): Verdict {
  const values = {
    node: event.from,
    to: event.to,
    message: event.message.type,
    time: timeText(event.timeUs),
    rule: rule.rule,
    missing,
  }
  return {
    check,
    answer: 'illegal',
    kind: 'sent-before-durable',
    sentence: textFor('durable-before-send.violated', values),
    witness: {
      events: [...unsyncedWrites.map((write) => write.seq), event.seq],
      operations: [],
      reasons: unsyncedWrites.map((write) => {
        return textFor('durable-before-send.unsafe', {
          node: write.node,
          version: write.version,
          time: timeText(write.timeUs),
        })
      }),
      data: {
        node: event.from,
        message: event.message.type,
        rule: rule.rule,
        missing: formatText(missing, 'en'),
      },
    },
    atUs: event.timeUs,
  }
}
