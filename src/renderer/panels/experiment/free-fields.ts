/** A lab's step hides the fields of a form that its student may not change. */
import { inject, type InjectionKey } from 'vue'

export const freeFieldsKey: InjectionKey<() => readonly string[]> = Symbol('free fields')

/** Outside a lab, every path is free. */
export function useIsFree(): (path: string) => boolean {
  const free = inject(freeFieldsKey, null)
  return (path) => free === null || free().some((allowed) => `${path}.`.startsWith(`${allowed}.`))
}
