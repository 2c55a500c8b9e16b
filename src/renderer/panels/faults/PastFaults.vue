<script setup lang="ts">
/** The faults of the shown run that have ended, with their effects, and those that it never reached. */
import { computed } from 'vue'
import { describeEffects, simultaneousTargetCount } from '../../../core/narrative/narration.ts'
import { refusalTexts } from '../../../core/narrative/refusal-text.ts'
import { targetText } from '../../../core/fault/target-text.ts'
import { unreachedFaults } from '../../../core/fault/unreached-faults.ts'
import { localize, localizeAll, t } from '../../kit/text.ts'
import { faultBands } from '../../stores/run/fault-bands.ts'
import { secondsText } from '../../kit/time-text.ts'
import { useFaultText } from '../../stores/run/use-fault-text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'

const textOf = useFaultText()
const workbench = useWorkbench()
const seek = usePlayhead()

const bands = computed(() => faultBands(workbench.faultEvents, workbench.measures?.faults))
const endedBands = computed(() => bands.value.filter((band) => band.toUs !== null).reverse())
/** The effect of each fault that has ended. */
const effects = computed(() => {
  const nodes = new Map<string, number | null>()
  const effectTexts = new Map<string, string>()
  for (const event of workbench.faultEvents) {
    if (event.kind === 'injected')
      nodes.set(event.fault, simultaneousTargetCount(event.faultKind, event.targets))
    else if (event.kind === 'healed')
      effectTexts.set(event.fault, localizeAll(describeEffects(event.effect, nodes.get(event.fault))))
  }
  for (const report of workbench.measures?.faults ?? [])
    if (report.refusals !== undefined) effectTexts.set(report.fault, localizeAll(refusalTexts(report)))
  return effectTexts
})
/** The scheduled faults that a finished run never reached. */
const unreached = computed(() =>
  workbench.phase === 'done'
    ? unreachedFaults(workbench.experiment.faults, workbench.measures?.faults ?? bands.value)
    : [],
)
</script>

<template>
  <div v-if="endedBands.length + unreached.length > 0" class="past">
    <h2 class="section">{{ t('schedule.over') }}</h2>
    <ul>
      <li v-for="(fault, i) in unreached" :key="`unreached ${i}`" class="row" data-testid="unreached">
        <span class="mono soft time">{{ secondsText(fault.atMs * 1000) }}</span>
        <span class="what">
          {{ t(`fault.kind.${fault.kind}`) }} <span class="mono">{{ textOf(targetText(fault)) }}</span>
          <span class="effect small inert">{{ t('fault.unreached') }}</span>
        </span>
      </li>
      <li v-for="band in endedBands" :key="band.id">
        <button class="row over" type="button" @click="seek(band.fromUs)">
          <span class="mono soft time">{{ secondsText(band.fromUs) }}</span>
          <span class="what">
            {{ localize(band.title, { initial: 'upper' }) }}
            <span class="effect small" :class="{ inert: band.isInert }">{{ effects.get(band.id) }}</span>
          </span>
        </button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.past {
  border-top: 1px solid var(--line);
}

.row {
  display: flex;
  align-items: baseline;
  gap: 8px;
  width: 100%;
  min-height: 28px;
  padding: 4px 12px;
  border: 0;
  background: transparent;
  text-align: left;
}

.over:hover {
  background: var(--hover);
}

.time {
  flex: none;
}

.what {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}

.what .mono {
  margin-left: 2px;
}

.effect {
  display: block;
  color: var(--text-soft);
}

.effect.inert {
  color: var(--unknown);
}
</style>
