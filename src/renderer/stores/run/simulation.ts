/** The store for the simulation that the workbench shows while it has no other run. */
import { defineStore } from 'pinia'
import { computed, watch } from 'vue'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { t } from '../../kit/text/text.ts'
import { useDraft } from '../experiment/draft.ts'
import { simulated, useEditor } from './editor.ts'
import type { Cue } from './replay.ts'
import { useUserCode } from './user-code.ts'

/** A longer simulation is not computed ahead, but runs at the pace of the clock. */
export const precomputedSecondsMax = 120

/** A run needs a name. */
export function named(experiment: Experiment): Experiment {
  return experiment.name === '' ? { ...experiment, name: t('bench.unnamed') } : experiment
}

export const useSimulation = defineStore('simulation', () => {
  const draft = useDraft()
  const editor = useEditor()
  const userCode = useUserCode()

  // The user's own code counts as foreign until it has been read.
  watch(
    () => editor.experiment.code !== undefined,
    (hasCode) => hasCode && userCode.restore(),
    { immediate: true },
  )

  /** Why the experiment is not simulated unasked; null if it is. */
  const skipReason = computed(() => {
    const { driver, durationSeconds, secret } = editor.experiment
    if (draft.isLab) return 'lab'
    if (secret !== undefined) return 'secret'
    if (editor.problems.length + Object.keys(editor.rejected).length > 0) return 'invalid'
    if (driverCapabilities[driver].needsLaunch) return 'external'
    if (userCode.needsConsent) return 'code'
    return durationSeconds > precomputedSecondsMax ? 'long' : null
  })

  /** Opens the simulation of the workbench's experiment as a preview, and returns whether it is shown. */
  function preview(cue: Cue = {}): Promise<boolean> {
    return editor.record(named(simulated(editor.experiment)), { isCurrent: true, isKept: false, ...cue })
  }

  return { skipReason, preview }
})
