import { computed, onScopeDispose, shallowReactive, type ComputedRef } from 'vue'

/** Lets a store read only while a component needs it to. A component's `want` lasts as long as the component. */
export function useDemand(): {
  readonly isWanted: ComputedRef<boolean>
  readonly want: (isNeeded: () => boolean) => void
} {
  const needs = shallowReactive(new Set<() => boolean>())
  function want(isNeeded: () => boolean): void {
    needs.add(isNeeded)
    onScopeDispose(() => needs.delete(isNeeded))
  }
  return { isWanted: computed(() => [...needs].some((isNeeded) => isNeeded())), want }
}
