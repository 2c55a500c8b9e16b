import { computed, reactive, type ComputedRef } from 'vue'
import { kindOfFault } from '../../core/fault/kinds/index.ts'
import type { FaultField } from '../../core/fault/kinds/kind-of-fault.ts'
import type { FaultAction, FaultKind, PartitionShape, Selector } from '../../core/model/fault.ts'
import type { Card } from '../../core/protocol/contract.ts'

/** What the palette's fields say, whichever of them the chosen kind uses. */
export interface FaultChoice {
  kind: FaultKind
  target: string
  shape: PartitionShape
  clients: 'everywhere' | 'home'
  fromSeconds: number
  forSeconds: number
  /** Nodes of a hand-made partition's first side. */
  firstSide: readonly string[]
}

/** A setting of the chosen kind, with what it says now. */
export interface ChosenField {
  readonly field: FaultField
  readonly value: number | string
}

export interface FaultPick {
  readonly choice: FaultChoice
  readonly fields: ComputedRef<readonly ChosenField[]>
  readonly set: (name: string, value: number | string) => void
  readonly isOnLinks: ComputedRef<boolean>
  readonly needsTarget: ComputedRef<boolean>
  readonly toggleSide: (node: string) => void
  /** The fault that the fields describe. */
  readonly action: () => FaultAction
}

/** Whom a fault may pick out of the nodes of that protocol, by the names that it gives them. */
export function offeredSelectors(protocol: Card | null): readonly Selector[] {
  if (protocol?.leaderless === true) return ['random', 'minority', 'majority', 'all']
  const roles = protocol?.family === 'atomic-commitment' ? commitRoles : otherRoles
  return [...roles, 'random', 'minority', 'majority', 'all']
}

const commitRoles = ['coordinator', 'participant'] as const
const otherRoles = ['leader', 'follower'] as const

export function useFaultChoice(ids: () => readonly string[]): FaultPick {
  const choice = reactive<FaultChoice>({
    kind: 'crash',
    target: 'leader',
    shape: 'halves',
    clients: 'everywhere',
    fromSeconds: 5,
    forSeconds: 5,
    firstSide: [],
  })
  /** What somebody set, by kind and name: `delay meanMs`. */
  const values = reactive(new Map<string, number | string>())
  const strikes = computed(() => kindOfFault(choice.kind).strikes)
  const isOnLinks = computed(() => strikes.value === 'links')
  const needsTarget = computed(
    () => strikes.value !== 'sides' || choice.shape === 'isolate' || choice.shape === 'one-way',
  )
  const fields = computed(() => {
    const offered = (kindOfFault(choice.kind).fields ?? []).filter((field) => field.isForFiles !== true)
    const all = offered.map((field): ChosenField => ({
      field,
      value: values.get(`${choice.kind} ${field.name}`) ?? field.usual,
    }))
    const said = all.map(({ value }) => value)
    return all.filter(({ field: { onlyFor } }) => onlyFor === undefined || said.includes(onlyFor))
  })

  function toggleSide(node: string): void {
    const has = choice.firstSide.includes(node)
    choice.firstSide = has ? choice.firstSide.filter((one) => one !== node) : [...choice.firstSide, node]
  }

  function partition(): FaultAction {
    const { shape, target, clients, firstSide } = choice
    const cut = { kind: 'partition', shape, clients } as const
    if (shape !== 'groups') return { ...cut, ...(needsTarget.value ? { target } : {}) }
    return { ...cut, groups: [firstSide, ids().filter((id) => !firstSide.includes(id))] }
  }

  function action(): FaultAction {
    const { kind, target } = choice
    if (kind === 'partition') return partition()
    const settings = Object.fromEntries(
      fields.value.flatMap(({ field, value }) => (value === '' ? [] : [[field.name, value]])),
    )
    return { kind, ...(isOnLinks.value ? { links: target } : { target }), ...settings } as FaultAction
  }

  const set = (name: string, value: number | string): void => void values.set(`${choice.kind} ${name}`, value)
  return { choice, fields, set, isOnLinks, needsTarget, toggleSide, action }
}
