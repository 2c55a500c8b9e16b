/**
 * A protocol's guide: what the board needs to teach it. Handlers report their decisions with `node.say?.(…)`. Only a
 * `Commentary` and `watched` supply that function, so other runs do not even compute the operands, and no trace holds a reason.
 */
import type { Json } from '../../base/json.ts'
import type { Authenticator } from '../../model/algorithms/authenticator.ts'
import type { Fact, Question, Reason, Rule, RuleChange } from '../../model/display/guide.ts'
import type { NodeLog } from '../../model/display/log-table.ts'
import type { RingPicture } from '../../model/display/ring-picture.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { completeConfig, type Config, type Protocol } from '../contract.ts'

export type Operands = { readonly [name: string]: unknown }

/** Reports the reason for a decision, from the branch that takes it. */
export type Say<Id extends string = string> = (reason: Id, operands?: Operands) => void

export interface Guide<S = unknown, Id extends string = string> {
  /** Its reasons are worded under `reason.<area>`, and its choices under `choice.<area>`. */
  readonly area: string
  /** Every reason that the handlers report, with the rules that it follows from. */
  readonly reasons: { readonly [id in Id]: readonly string[] }
  /** Answers to automatic polls. The board leaves them out of a move that has other reasons. */
  readonly routine?: readonly Id[]
  /** For each injected bug, the reasons whose words it would make untrue. They have others under `<reason>.<bug>`. */
  readonly rewordedBy: { readonly [bug: string]: readonly Id[] }
  /** The decisions that a learner may take in a node's place, each as its choices by id. */
  readonly questions: readonly { readonly [choice: string]: ChoiceDefinition<Id> }[]
  /** Whether a timer that is set would do nothing if it fired now. The board offers no button for it. */
  isIdleTimer?(node: S, timer: string): boolean
  /** The wording of an operand that is no number, text, flag, list of names or null. Otherwise undefined. */
  operandText?(name: string, operand: unknown): string | CatalogueText | undefined
  createObserver(): Observer<S>
  /** The message types that are sent in such numbers that one move delivers all of a type. */
  readonly phases?: readonly string[]
  /** The fields that change if the sender puts one entry fewer into this message; null if it may not. */
  shortened?(message: Message): { readonly [field: string]: Json } | null
  /** The node's row in a table of all logs, which the board draws in place of the rows `face.<area>.log`. */
  logOf?(node: S, isUp: boolean): NodeLog
  /** For a protocol that tolerates Byzantine nodes: the false versions of a message, by names that are worded under `lie`. */
  lies?(message: Message, liar: Liar): { readonly [name: string]: () => Message }
}

/** A node that lies to the node `to`. It has no key but its own. */
export interface Liar {
  readonly self: NodeId
  readonly to: NodeId
  readonly nodes: readonly NodeId[]
  readonly authenticator: Authenticator
}

/** The nodes that the learner has made faulty. */
export interface FaultyNodes {
  readonly liars: readonly NodeId[]
  readonly down: readonly NodeId[]
}

export interface RuleDefinition {
  readonly id: string
  readonly cites: readonly string[]
  readonly change?: RuleChange
  readonly isExtension?: true
  /** It depends on time passing by itself, so the board does not list it. */
  readonly needsClock?: true
  /** False for a variant of the protocol that has no such rule. By default every variant has it. */
  readonly appliesTo?: (variant: Variant) => boolean
}

export interface ChoiceDefinition<Id extends string> {
  /** The reasons with which a node makes this choice. */
  readonly reasons: readonly Id[]
  readonly bugs?: readonly string[]
}

/** Sees all nodes at once, as none of them can. */
export interface Observer<S> {
  /** Called after each step of a node, for facts that outlast the state that made them true. */
  observe?(node: S): void
  /** With it, a free board has the moves `join` and `leave`. */
  membership?(): Membership | null
  /** These keys on the hash ring; null if the settings have no ring to show. */
  picture?(nodes: readonly SeenNode<S>[], keys: readonly string[]): Pictured | null
  /** A crashed node has the state that it would restore from its disk. */
  facts(nodes: readonly S[], nowUs: number, faulty: FaultyNodes): Fact[]
}

export interface Membership {
  /** The node that takes the commands, and is no member itself. */
  readonly operator: NodeId
  readonly members: readonly NodeId[]
}

export interface SeenNode<S> {
  readonly isUp: boolean
  readonly state: S
}

export interface Pictured {
  readonly ring: RingPicture
  /** They take the place of the observer's other facts. */
  readonly facts: readonly Fact[]
}

export function rulesOf({ id, rules = [] }: Protocol): Rule[] {
  return rules.flatMap((rule) => (rule.needsClock ? [] : wordedRule(id, rule)))
}

export function ruleTitleKey(protocol: string, id: string): string {
  return `rule.${protocol}.${id}.title`
}

export function wordedRule(protocol: string, { id, cites, change, isExtension }: RuleDefinition): Rule {
  return {
    id,
    title: textFor(ruleTitleKey(protocol, id)),
    text: textFor(`rule.${protocol}.${id}.text`),
    cites,
    isExtension: isExtension ?? false,
    change: change ?? null,
    changeText: change === undefined ? null : textFor(`rule.${protocol}.${id}.switched`),
  }
}

/** The first decision among a move's reasons that a learner could have taken; null if there is none. */
export function questionOf({ guide }: Protocol, reasons: readonly Reason[]): Question | null {
  if (guide === undefined) return null
  for (const reason of reasons)
    for (const question of guide.questions) {
      const key = Object.keys(question).find((id) => question[id]!.reasons.includes(reason.id))
      if (key === undefined) continue
      const choices = Object.entries(question).map(([id, { bugs = [] }]) => ({
        id,
        answer: textFor(`choice.${guide.area}.${id}.answer`),
        because: textFor(`choice.${guide.area}.${id}.because`),
        bugs,
      }))
      return { choices, key }
    }
  return null
}

export interface Variant {
  readonly mutant: string | null
  readonly config: Config
}

/** The injected bugs and settings once these rules are switched. Several bugs are joined by `+`. */
export function switched(protocol: Protocol, { mutant, config }: Variant, ids: readonly string[]): Variant {
  const changes = rulesOf(protocol).flatMap(({ id, change }) => (ids.includes(id) ? (change ?? []) : []))
  const bugs = [mutant ?? [], changes.flatMap((change) => ('mutant' in change ? change.mutant : []))].flat()
  return {
    mutant: bugs.length === 0 ? null : [...new Set(bugs)].join('+'),
    config: changes.reduce(
      (all, change) => ('config' in change ? { ...all, ...change.config } : all),
      config,
    ),
  }
}

/** The rules that a board lists: those that are switched, and those of the variant that results. */
export function listedRules(protocol: Protocol, board: Variant, switchedIds: readonly string[]): Rule[] {
  const { mutant, config } = switched(protocol, board, switchedIds)
  const variant = { mutant, config: completeConfig(protocol.configFields, config) }
  const absent = protocol.rules?.filter(({ appliesTo }) => appliesTo?.(variant) === false) ?? []
  return rulesOf(protocol).filter(
    ({ id }) => switchedIds.includes(id) || !absent.some((rule) => rule.id === id),
  )
}

/** Names as a list in the reader's language. There must be at least one. */
export function namesText(names: readonly string[]): string | CatalogueText {
  const [first = '', ...others] = names
  return others.length === 0 ? first : textFor('reason.names', { first, others: namesText(others) })
}
