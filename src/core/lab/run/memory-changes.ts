/** Compares a node's memory before a crash with its memory after the restart. */
import type { NodeView } from '../../model/display/node-view.ts'
import { hasMessage } from '../../text/catalogue.ts'
import { shownRoleKey } from '../../protocol/_user-code/code-explain.ts'
import { textFor, verbatim, type CatalogueText } from '../../text/catalogue-text.ts'

/** A variable of a node. Null means that it is empty. */
export interface MemoryChange {
  readonly label: CatalogueText
  readonly before: CatalogueText | null
  readonly after: CatalogueText | null
  readonly kind: 'kept' | 'changed' | 'forgotten'
}

interface Variable {
  readonly label: CatalogueText
  readonly value: CatalogueText
  readonly isInitial: boolean
}

const order: readonly MemoryChange['kind'][] = ['kept', 'changed', 'forgotten']
/** The ways in which a view shows a fact that has no value yet. */
const emptyValues = ['', '–']

/**
 * Variables that have their initial value both times are left out. The role is listed only if leadership changed, since
 * other roles also depend on timers: a prepared participant is called in doubt only after a timeout, or a restart.
 */
export function memoryChanges(before: NodeView, after: NodeView): MemoryChange[] {
  const [old, restored] = [variablesOf(before), variablesOf(after)]
  const changes = [...new Set([...old.keys(), ...restored.keys()])].flatMap((name): MemoryChange[] => {
    const [first, second] = [old.get(name), restored.get(name)]
    const isInitial = (variable: Variable | undefined): boolean => variable?.isInitial ?? true
    if (isInitial(first) && isInitial(second)) return []
    const isSame = JSON.stringify(first?.value) === JSON.stringify(second?.value)
    if (name === 'role' && before.leads === after.leads) return []
    const kind = isSame ? 'kept' : isInitial(second) ? 'forgotten' : 'changed'
    return [
      { label: (first ?? second)!.label, before: first?.value ?? null, after: second?.value ?? null, kind },
    ]
  })
  return changes.sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
}

/** A few words on what a variable holds, if its name is a term that a beginner has not met. */
export function variableGloss({ key }: CatalogueText): CatalogueText | null {
  return hasMessage(`labStep.about.${key}`) ? textFor(`labStep.about.${key}`) : null
}

function variablesOf({ role, facts, store }: NodeView): Map<string, Variable> {
  const variables = new Map<string, Variable>()
  variables.set('role', {
    label: textFor('restart.role'),
    value: textFor(shownRoleKey(role)),
    isInitial: false,
  })
  for (const { label, value, isKey } of facts) {
    if (emptyValues.includes(value)) continue
    const text = isKey === true ? textFor(value) : verbatim(value)
    variables.set(label, { label: textFor(label), value: text, isInitial: value === '0' })
  }
  for (const [key, value] of Object.entries(store)) {
    const label = textFor('restart.data', { key })
    variables.set(`store ${key}`, {
      label,
      value: verbatim(JSON.stringify(value)),
      isInitial: value === null,
    })
  }
  return variables
}
