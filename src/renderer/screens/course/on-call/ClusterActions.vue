<script setup lang="ts">
/** The actions of an incident that concern no single node. */
import {
  DropdownMenuContent,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRadioGroup,
  DropdownMenuRadioItem,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import type { LabIncident } from '../../../../core/lab/incident/incident.ts'
import { completeConfig } from '../../../../core/protocol/contract.ts'
import { t } from '../../../kit/text/text.ts'
import { configLabel } from '../../../stores/experiment/config-label.ts'
import { useOnCall } from '../../../stores/run/on-call.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'

defineProps<{ incident: LabIncident }>()
const onCall = useOnCall()
const workbench = useWorkbench()

const config = computed(() => ({
  ...completeConfig(workbench.protocol?.configFields ?? [], workbench.experiment.config),
  ...Object.fromEntries(
    (onCall.shown?.status.actions ?? []).flatMap(({ action, status }) =>
      action.kind === 'set' && status === 'done' ? [[action.setting, action.value] as const] : [],
    ),
  ),
}))
const labelOf = (setting: string): string => configLabel(t, workbench.experiment.protocol, setting)
const valueText = (setting: string, value: unknown): string =>
  typeof value === 'number' && setting.endsWith('Ms') ? t('onCall.duration', { value }) : String(value)
</script>

<template>
  <DropdownMenuRoot v-if="incident.settings.length > 0" :modal="false">
    <DropdownMenuTrigger class="button">{{ t('onCall.settings') }}</DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" align="end" :side-offset="4">
        <DropdownMenuRadioGroup
          v-for="{ setting, values } in incident.settings"
          :key="setting"
          :model-value="String(config[setting])"
          :data-setting="setting"
        >
          <DropdownMenuLabel class="menu-label">{{
            t('onCall.settingNow', { setting: labelOf(setting), value: valueText(setting, config[setting]) })
          }}</DropdownMenuLabel>
          <DropdownMenuRadioItem
            v-for="value in values"
            :key="String(value)"
            class="menu-item"
            :value="String(value)"
            @select="onCall.act({ kind: 'set', setting, value })"
          >
            {{ valueText(setting, value) }}
          </DropdownMenuRadioItem>
        </DropdownMenuRadioGroup>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
  <button
    v-if="incident.actions.includes('add-node')"
    class="button"
    type="button"
    :title="t('incident.about.add-node')"
    @click="onCall.act({ kind: 'add-node' })"
  >
    {{ t('incident.menu.add-node') }}
  </button>
</template>
