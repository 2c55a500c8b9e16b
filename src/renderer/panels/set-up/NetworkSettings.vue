<script setup lang="ts">
/** The healthy network: the latency of all links, and the sites. */
import { computed } from 'vue'
import { longestOneWayMs } from '../../../core/model/settings/sites.ts'
import { isBaseLatency } from '../../../core/moves/links.ts'
import { t } from '../../kit/text/text.ts'
import { useFaultLimit } from '../../stores/actions/use-fault-limit.ts'
import { withLatency } from '../../stores/experiment/draft-edits.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { withSetting } from '../../stores/experiment/fault-edits.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftChoiceField from '../experiment/DraftChoiceField.vue'
import DraftNumberField from '../experiment/DraftNumberField.vue'
import SiteFields from '../experiment/SiteFields.vue'
import { faultPath, sharedLinkFaults } from './schedule-bars.ts'
import SettingsGroup from './SettingsGroup.vue'

const draft = useDraft()
const editor = useEditor()
const { allows } = useFaultLimit()

const experiment = computed(() => editor.experiment)
/** The latency is stored as a delay of all links for the whole run. */
const latency = computed(() => experiment.value.faults.find(isBaseLatency))
const latencyIndex = computed(() => experiment.value.faults.findIndex(isBaseLatency))
const hasSites = computed(
  () => experiment.value.sites !== undefined || editor.protocol?.external?.carriesMessages !== false,
)
const summary = computed(() => {
  const { sites } = experiment.value
  const place =
    sites === undefined
      ? t('editor.oneSite')
      : t('editor.sitesApart', { count: sites.length, ms: longestOneWayMs(experiment.value) })
  const count = sharedLinkFaults(experiment.value).length
  return [
    place,
    latency.value !== undefined && t('bench.links', { count: latency.value.meanMs }),
    count > 0 && t('schedule.linkConditions', { count }),
  ]
    .filter((part) => part !== false)
    .join(t('editor.separator'))
})
const spreads = computed(() =>
  ['even', 'tail'].map((value) => ({ value, label: t(`fault.spread.${value}`) })),
)

function setLatency(name: string, value: number | string): void {
  draft.setFault(latencyIndex.value, withSetting(latency.value!, name, value))
}
</script>

<template>
  <SettingsGroup
    v-if="hasSites || latency !== undefined || allows('delay')"
    :title="t('fault.group.network')"
    :summary="summary"
    data-testid="network-settings"
  >
    <DraftNumberField
      path="latency"
      :label="t('editor.latency')"
      :hint="t('editor.latencyHint')"
      :value="latency?.meanMs ?? null"
      :min="0"
      :max="60000"
      unit="ms"
      :placeholder="t('editor.noLatency')"
      optional
      @change="(meanMs) => draft.set({ faults: withLatency(experiment.faults, meanMs) })"
    />
    <template v-if="latency !== undefined">
      <DraftNumberField
        :path="`${faultPath(latencyIndex)}.jitterMs`"
        :label="t('fault.field.jitterMs')"
        :value="latency.jitterMs"
        :min="0"
        :max="60000"
        unit="ms"
        @change="(jitterMs) => setLatency('jitterMs', jitterMs ?? 0)"
      />
      <DraftChoiceField
        :path="`${faultPath(latencyIndex)}.spread`"
        :label="t('fault.field.spread')"
        :hint="t(`fault.spread.about.${latency.spread ?? 'even'}`)"
        :value="latency.spread ?? 'even'"
        :choices="spreads"
        @change="(spread) => setLatency('spread', spread)"
      />
    </template>
    <SiteFields v-if="hasSites" />
  </SettingsGroup>
</template>
