import { computed, type ComputedRef } from 'vue'
import type { Purpose } from '../../../core/model/purpose.ts'
import { useSettings } from '../../shell/settings.ts'

/** Which messages have marks, by what they are for. Signs of life are hidden at first; the choice is remembered. */
export function useShownPurposes(): {
  readonly hidden: ComputedRef<ReadonlySet<Purpose>>
  readonly toggle: (purpose: Purpose) => void
} {
  const settings = useSettings()
  const hidden = computed(() => new Set(settings.remembered('marks.hidden', 'life').split(' ') as Purpose[]))
  return {
    hidden,
    toggle(purpose) {
      const next = new Set(hidden.value)
      if (!next.delete(purpose)) next.add(purpose)
      void settings.remember('marks.hidden', [...next].join(' '))
    },
  }
}
