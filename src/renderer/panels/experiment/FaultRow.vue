<script setup lang="ts">
import { computed } from 'vue'
import { faultKinds, isFaultSupported, kindOfFault } from '../../../core/fault/kinds/index.ts'
import type { Fault, FaultAction, FaultKind } from '../../../core/model/fault.ts'
import { t } from '../../kit/text.ts'
import DraftChoiceField from './DraftChoiceField.vue'
import DraftNumberField from './DraftNumberField.vue'
import FaultFields from './FaultFields.vue'
import RowToggle from './RowToggle.vue'
import ScheduleRow from './ScheduleRow.vue'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { defaultAction, faultGroups, targetOf } from '../../stores/experiment/fault-edits.ts'
import { offeredSelectors } from '../../stores/experiment/fault-targets.ts'
import { useFaultSummary } from './use-fault-summary.ts'

/** A scheduled fault: a line with its values, which opens into its fields. */
const { fault, index, isOpen } = defineProps<{ fault: Fault; index: number; isOpen: boolean }>()
const emit = defineEmits<{ toggle: [] }>()
const draft = useDraft()
const editor = useEditor()
const summarize = useFaultSummary()

/** The latest time that an experiment file may give. */
const secondsMax = 86_400
const path = computed(() => `faults[${index}]`)
const summary = computed(() => summarize(fault, editor.experiment))
const kinds = computed(() =>
  faultGroups.flatMap((group) =>
    faultKinds
      .filter((kind) => kindOfFault(kind).group === group)
      .filter((kind) => kind === fault.kind || isFaultSupported(kind, editor.protocol?.administers))
      .filter((kind) => kind === fault.kind || (editor.protocol?.external?.faults.includes(kind) ?? true))
      .map((value) => ({ value, label: t(`fault.kind.${value}`), group: t(`fault.group.${group}`) })),
  ),
)

const toSeconds = (ms: number): number => Math.round(ms * 1000) / 1_000_000
const toMs = (seconds: number): number => Math.round(seconds * 1_000_000) / 1000

function setAction(action: FaultAction): void {
  draft.setFault(index, { ...action, atMs: fault.atMs, untilMs: fault.untilMs })
}

function setKind(kind: string): void {
  setAction(
    defaultAction(
      kind as FaultKind,
      targetOf(fault) ?? offeredSelectors(editor.protocol)[0],
      editor.experiment.system?.actions,
    ),
  )
}
</script>

<template>
  <ScheduleRow
    :path="path"
    :name="`${summary.kind} ${summary.target}`"
    :is-open="isOpen"
    @remove="draft.removeFault(index)"
  >
    <RowToggle :time="summary.time" :is-open="isOpen" @click="emit('toggle')">
      <strong>{{ summary.kind }}</strong> {{ summary.target }}
      <span v-if="summary.settings" class="settings small soft">{{ summary.settings }}</span>
    </RowToggle>
    <template #below>
      <template v-if="isOpen">
        <DraftChoiceField
          :path="`${path}.kind`"
          :label="t('faults.kind')"
          :hint="t(`fault.about.${fault.kind}`)"
          :value="fault.kind"
          :choices="kinds"
          @change="setKind"
        />
        <FaultFields :action="fault" :path="path" @change="setAction" />
        <DraftNumberField
          :path="`${path}.atMs`"
          :label="t('faults.from')"
          :value="toSeconds(fault.atMs)"
          :min="0"
          :max="secondsMax"
          unit="s"
          @change="(start) => draft.setFault(index, { ...fault, atMs: toMs(start ?? 0) })"
        />
        <DraftNumberField
          :path="`${path}.untilMs`"
          :label="t('faults.until')"
          :value="fault.untilMs === null ? null : toSeconds(fault.untilMs)"
          :min="0"
          :max="secondsMax"
          unit="s"
          optional
          :placeholder="t('faults.untilEnd')"
          @change="(end) => draft.setFault(index, { ...fault, untilMs: end === null ? null : toMs(end) })"
        />
      </template>
      <p v-for="warning in summary.warnings" :key="warning" class="warning small">{{ warning }}</p>
    </template>
  </ScheduleRow>
</template>

<style scoped>
.settings {
  display: block;
}

.warning {
  margin: 0;
  padding: 0 12px 4px;
  color: var(--unknown);
}
</style>
