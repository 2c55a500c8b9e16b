/** A protocol's rules as a run has switched them, and the interventions that switch them. */
import type { Rule, RuleChange } from '../model/display/guide.ts'
import type { Intervention, InterventionAction } from '../model/intervention.ts'
import { interventionMoves, type Move } from '../moves/move-list.ts'
import { settingsHistory } from '../moves/in-force.ts'
import {
  completeConfig,
  mutantKey,
  type ConfigField,
  type ConfigValue,
  type ProtocolInfo,
} from '../protocol/contract.ts'
import { wordedRule, type Variant } from '../protocol/_parts/guide.ts'
import { textFor } from '../text/catalogue-text.ts'

export type SettingsChange = InterventionAction & { readonly kind: 'configure' }

export interface RuleSwitch extends Rule {
  /** `bug`: an injected bug that no listed rule stands for. */
  readonly kind: 'rule' | 'extension' | 'bug'
  /** From 1; null unless it is a rule. */
  readonly number: number | null
  /** Whether its change is in effect: a rule is then off, and an extension or a bug is on. */
  readonly isSwitched: boolean
  /** When it last changed; null if it is as the run began. */
  readonly sinceMs: number | null
  /** The latest change of settings flipped it. */
  readonly isLatest: boolean
  /** It was restored because another one was switched: a run has one injected bug at a time. */
  readonly isDisplaced: boolean
  /** The intervention that flips it; null if it has no switch. */
  readonly flip: SettingsChange | null
}

type SwitchedRun = Variant & { readonly deeds?: readonly Intervention[] }

/** After those of the run's moves, by default all. A protocol without rules lists all its injected bugs. */
export function ruleSwitches(
  info: ProtocolInfo,
  run: SwitchedRun,
  moves: readonly Move[] = interventionMoves(run),
): RuleSwitch[] {
  const history = settingsHistory({ ...run, config: completeConfig(info.configFields, run.config) }, moves)
  const current = history.at(-1)!
  // A bug hides no rule, so that the numbers stay the same.
  const rules = (info.rules ?? [])
    .filter(
      ({ appliesTo, change }) =>
        appliesTo?.({ ...current, mutant: null }) !== false || isInEffect(change ?? null, current),
    )
    .map((rule) => wordedRule(info.id, rule))
  const bugs = info.names.mutant
    .filter((bug) => rules.length === 0 || history.some(({ mutant }) => mutant === bug))
    .filter((mutant) => !rules.some(({ change }) => isInEffect(change, { mutant, config: {} })))
    .map((mutant) => bugAsRule(info, mutant))
  const numbered = rules.filter(({ isExtension }) => !isExtension)
  const numbers = new Map(numbered.map((rule, index) => [rule, index + 1]))
  return [...rules, ...bugs].map((rule): RuleSwitch => {
    const { change } = rule
    const isSwitched = isInEffect(change, current)
    const before = history.findLastIndex((variant) => isInEffect(change, variant) !== isSwitched)
    const since = before < 0 ? null : history[before + 1]!
    const isBug = change !== null && 'mutant' in change
    return {
      ...rule,
      kind: kindOf(rule, bugs),
      number: numbers.get(rule) ?? null,
      isSwitched,
      sinceMs: since?.move?.action.atMs ?? null,
      isLatest: since === current,
      isDisplaced: isBug && !isSwitched && since === current && current.mutant !== null,
      flip: change && {
        kind: 'configure',
        ...(isSwitched ? reverseOf(change, history[before], info) : change),
      },
    }
  })
}

/** The numbered rule that the latest change of settings has flipped, if any. */
export function flippedRule(
  switches: readonly RuleSwitch[],
): (RuleSwitch & { readonly number: number }) | null {
  const rule = switches.find(({ isLatest, isDisplaced }) => isLatest && !isDisplaced)
  return rule?.number ? { ...rule, number: rule.number } : null
}

function kindOf(rule: Rule, bugs: readonly Rule[]): RuleSwitch['kind'] {
  if (bugs.includes(rule)) return 'bug'
  return rule.isExtension ? 'extension' : 'rule'
}

function isInEffect(change: RuleChange | null, { mutant, config }: Variant): boolean {
  if (change === null) return false
  if ('mutant' in change) return change.mutant === mutant
  return Object.entries(change.config).every(([name, value]) => config[name] === value)
}

/** Settings return to their values `before` the change, if the run did not begin with it. */
function reverseOf(
  change: RuleChange,
  before: Variant | undefined,
  { configFields }: ProtocolInfo,
): Omit<SettingsChange, 'kind'> {
  if ('mutant' in change) return { mutant: null }
  const values = configFields
    .filter(({ name }) => name in change.config)
    .map(
      (field) =>
        [field.name, before?.config[field.name] ?? otherValue(field, change.config[field.name]!)] as const,
    )
  return { config: Object.fromEntries(values) }
}

function otherValue(field: ConfigField, value: ConfigValue): ConfigValue {
  if (field.default !== value) return field.default
  if (field.kind === 'flag') return !field.default
  return field.kind === 'number' ? field.min : field.choices.find((choice) => choice !== value)!
}

function bugAsRule(info: ProtocolInfo, mutant: string): Rule {
  const key = mutantKey(info, mutant)
  // A user's bug has only its description.
  const title = textFor(info.code === undefined ? `${key}.title` : key)
  const words = { title, text: textFor(key), changeText: null }
  return { id: mutant, ...words, cites: [], isExtension: false, change: { mutant } }
}
