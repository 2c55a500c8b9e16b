<script setup lang="ts">
import { computed } from 'vue'
import { withoutFaults, withTargetsPinned } from '../../../core/experiment/all-faults.ts'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { disruptionTable, unlistedNote } from '../../../core/narrative/summary-text.ts'
import { injectionLabel } from '../../../core/trace/injection.ts'
import Icon from '../../kit/Icon.vue'
import { currentLanguage, t } from '../../kit/text.ts'
import { useCanBranch, useWhatIf } from '../../stores/actions/use-what-if.ts'
import { useFaultText } from '../../stores/run/use-fault-text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { useRunSummary } from '../../stores/run/run-summary.ts'

/**
 * One row per disruption. Clicking its time moves the playhead there, and its button reruns without the faults that
 * caused it.
 */
const faultText = useFaultText()
const workbench = useWorkbench()
const summaryStore = useRunSummary()
const seek = usePlayhead()
const canBranch = useCanBranch()
const branch = useWhatIf()

const table = computed(() => {
  if (summaryStore.summary === null || summaryStore.summary.disruptions.length === 0) return null
  const [header, ...cells] = disruptionTable(summaryStore.summary, currentLanguage.value)
  const rows = summaryStore.summary.disruptions.map((row, i) => ({ ...row, cells: cells[i]! }))
  return { header: header!, rows, notes: unlistedNote(summaryStore.summary, currentLanguage.value) }
})

function hintOf(ids: readonly string[]): string {
  const faults = (workbench.measures?.faults ?? [])
    .filter(({ fault }) => ids.includes(fault))
    .map((report) => `${t(`fault.kind.${report.kind}`)} ${faultText(injectionLabel(report.kind, report))}`)
  return t('story.withoutHint', { faults: faults.join('; ') })
}

function rerunWithout(ids: readonly string[]): Promise<void> {
  const { experiment, measures } = workbench
  // The simulation of a live run elects other leaders.
  const injections = driverCapabilities[experiment.driver].isDeterministic ? (measures?.faults ?? []) : []
  return branch(0, { faults: withoutFaults(withTargetsPinned(experiment, injections), ids).faults })
}
</script>

<template>
  <div v-if="table !== null" class="disruptions" data-testid="disruptions">
    <table :aria-label="t('story.disruptions')">
      <thead>
        <tr>
          <th v-for="title in table.header" :key="title" scope="col">{{ title }}</th>
          <td v-if="canBranch" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ fromUs, faults, cells: [time, ...rest] }, i) in table.rows" :key="i">
          <th scope="row">
            <button class="time" type="button" @click="seek(fromUs)">{{ time }}</button>
          </th>
          <td v-for="(cell, j) in rest" :key="j">{{ cell }}</td>
          <td v-if="canBranch" class="action">
            <button
              v-if="faults.length > 0"
              class="button quiet narrow"
              type="button"
              :title="hintOf(faults)"
              @click="rerunWithout(faults)"
            >
              <Icon name="fork" /><span class="word">{{ t('story.without', { count: faults.length }) }}</span>
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-for="note in table.notes" :key="note" class="small soft">{{ note }}</p>
  </div>
</template>

<style scoped>
.disruptions {
  margin: 0 16px 8px;
}

table {
  width: 100%;
  border-collapse: collapse;
}

th,
td {
  padding: 2px 12px 2px 0;
  border-bottom: 1px solid var(--line);
  text-align: left;
}

thead th {
  color: var(--text-soft);
  font-size: var(--size-small);
  white-space: nowrap;
}

tbody td:first-of-type {
  min-width: 104px;
}

.time {
  min-height: 24px;
  padding: 0;
  border: 0;
  background: transparent;
  font-variant-numeric: tabular-nums;
  font-weight: 600;
  white-space: nowrap;
}

.time:hover {
  text-decoration: underline;
}

.action {
  padding-right: 0;
  text-align: right;
  white-space: nowrap;
}

.action > .button {
  position: relative;
}

/* A narrow table shows only the icon; screen readers still get the label. */
@container (width < 680px) {
  .word {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}
</style>
