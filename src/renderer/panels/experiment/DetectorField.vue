<script setup lang="ts">
import { computed } from 'vue'
import {
  detectorBounds,
  detectorDefaults,
  detectorKinds,
  detectorProblem,
  type DetectorKind,
  type DetectorSettings,
} from '../../../core/detect/settings.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftChoiceField from './DraftChoiceField.vue'
import DraftNumberField from './DraftNumberField.vue'

/** Selects and configures an optional failure detector that runs alongside the nodes. */
const draft = useDraft()
const editor = useEditor()

type NumberSetting = keyof typeof detectorBounds
const settingsByKind: { readonly [kind in DetectorKind]: readonly NumberSetting[] } = {
  heartbeat: ['intervalMs', 'timeoutMs'],
  phi: ['intervalMs', 'threshold', 'pauseMs'],
  swim: ['intervalMs', 'probeTimeoutMs', 'helpers', 'suspicionFactor'],
}
/** The field is hidden if the protocol is itself a failure detector. */
const isApplicable = computed(() => editor.protocol?.family !== 'detection')
const detector = computed<DetectorSettings | null>(() => editor.experiment.detector ?? null)
const choices = computed(() => [
  { value: '', label: t('detector.none') },
  ...detectorKinds.map((value) => ({ value, label: t(`detector.${value}`) })),
])
const visibleSettings = computed<readonly NumberSetting[]>(() =>
  detector.value === null ? [] : settingsByKind[detector.value.kind],
)
const problem = computed(() => {
  const error = detector.value === null ? null : detectorProblem(detector.value)
  return error === null ? '' : localize(error)
})

function setKind(kind: string): void {
  const chosenKind = detectorKinds.find((candidate) => candidate === kind)
  draft.set({ detector: chosenKind === undefined ? null : { ...detectorDefaults, kind: chosenKind } })
}

function setNumber(name: NumberSetting, value: number | null): void {
  if (value !== null && detector.value !== null) draft.set({ detector: { ...detector.value, [name]: value } })
}
</script>

<template>
  <template v-if="isApplicable">
    <DraftChoiceField
      path="detector.kind"
      :label="t('detector.title')"
      :value="detector?.kind ?? ''"
      :choices="choices"
      @change="setKind"
    />
    <DraftNumberField
      v-for="name in visibleSettings"
      :key="name"
      :path="`detector.${name}`"
      :label="t(`detector.${name}`)"
      :value="detector![name]"
      :min="detectorBounds[name][0]"
      :max="detectorBounds[name][1]"
      :whole="name === 'helpers'"
      :unit="name.endsWith('Ms') ? 'ms' : ''"
      @change="(value) => setNumber(name, value)"
    />
    <p v-if="problem" class="section wrong" role="alert">{{ problem }}</p>
  </template>
</template>
