import { computed, type WritableComputedRef } from 'vue'
import { useReducedMotion } from '../../../kit/use-reduced-motion.ts'
import { useSettings } from '../../../stores/ui/settings.ts'

const preference = 'marks.animated'

/** Whether messages move along their links. It follows the system's setting for motion until the user has chosen. */
export function useMessageAnimation(): WritableComputedRef<boolean> {
  const settings = useSettings()
  const isReduced = useReducedMotion()
  return computed({
    get: () => settings.getPreference<boolean>(preference, !isReduced.value),
    set: (isAnimated) => void settings.setPreference(preference, isAnimated),
  })
}
