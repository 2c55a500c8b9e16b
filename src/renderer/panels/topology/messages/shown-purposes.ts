/** The filter for which kinds of messages are drawn. */
import { computed, type ComputedRef } from 'vue'
import type { Purpose } from '../../../../core/model/display/purpose.ts'
import { useSettings } from '../../../stores/ui/settings.ts'

export type MessageView = 'cluster' | 'slowed' | 'timeline'

/**
 * Heartbeats (purpose `life`) would drown the Cluster view in real time. In slow motion they show what restarts a
 * timer. Timeline folds them, because they can be a step of an operation: Raft confirms a read with a round of heartbeats.
 */
const preferences = {
  cluster: { name: 'marks.hidden', initial: 'life' },
  slowed: { name: 'marks.hiddenWhenSlowed', initial: '' },
  timeline: { name: 'lanes.hidden', initial: '' },
} as const

/** The user's choice is saved for each view. */
export function useShownPurposes(view: MessageView): {
  readonly hidden: ComputedRef<ReadonlySet<Purpose>>
  /** Whether a kind is hidden that is shown by default. */
  readonly hidesMore: ComputedRef<boolean>
  readonly toggle: (purpose: Purpose) => void
} {
  const settings = useSettings()
  const { name, initial } = preferences[view]
  const hidden = computed(() => new Set(settings.getPreference(name, initial).split(' ') as Purpose[]))
  return {
    hidden,
    hidesMore: computed(() => [...hidden.value].some((purpose) => !['', initial].includes(purpose))),
    toggle(purpose) {
      const next = new Set(hidden.value)
      if (!next.delete(purpose)) next.add(purpose)
      void settings.setPreference(name, [...next].join(' '))
    },
  }
}
