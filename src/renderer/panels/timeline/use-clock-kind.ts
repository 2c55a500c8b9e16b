/** The saved choice of the logical clock whose timestamps Timeline shows. */
import { computed, type WritableComputedRef } from 'vue'
import { useSettings } from '../../stores/ui/settings.ts'
import { clockKinds, type ClockKind } from './timestamp-labels.ts'

const setting = 'marks.clock'

export function useClockKind(): WritableComputedRef<ClockKind> {
  const settings = useSettings()
  return computed({
    get: () => clockKinds.find((kind) => kind === settings.getPreference(setting, 'none')) ?? 'none',
    set: (kind) => void settings.setPreference(setting, kind),
  })
}
