<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { interventionTexts } from '../../../core/narrative/intervention-text.ts'
import type { Intervention } from '../../../core/model/intervention.ts'
import { localizeAll, t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import RowToggle from './RowToggle.vue'
import ScheduleRow from './ScheduleRow.vue'

/** A scheduled intervention: a line that describes it, which opens into its fields. */
const { intervention, index } = defineProps<{ intervention: Intervention; index: number; isOpen: boolean }>()
const emit = defineEmits<{ toggle: [] }>()
const draft = useDraft()
const InterventionFields = defineAsyncComponent(() => import('./InterventionFields.vue'))

const path = computed(() => `deeds[${index}]`)
const text = computed(() => localizeAll(interventionTexts(intervention, false, draft.experiment.protocol)))
const time = computed(() => t('unit.seconds', { value: Number((intervention.atMs / 1000).toFixed(3)) }))

function replaceWith(...replacement: Intervention[]): void {
  draft.set({ deeds: (draft.experiment.deeds ?? []).toSpliced(index, 1, ...replacement) })
}
</script>

<template>
  <ScheduleRow :path="path" :name="text" :is-open="isOpen" @remove="replaceWith()">
    <RowToggle :time="time" :is-open="isOpen" @click="emit('toggle')">{{ text }}</RowToggle>
    <template #below>
      <InterventionFields v-if="isOpen" :intervention="intervention" :path="path" @change="replaceWith" />
    </template>
  </ScheduleRow>
</template>
