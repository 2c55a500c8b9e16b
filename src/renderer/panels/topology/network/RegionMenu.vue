<script setup lang="ts">
/** The menu of a site, or of the wall between two sides of a partition. */
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
} from 'reka-ui'
import { computed } from 'vue'
import type { FaultAction } from '../../../../core/model/fault.ts'
import { siteTarget } from '../../../../core/model/settings/sites.ts'
import { faultTitle, formatFaultLabel } from '../../../../core/narrative/fault-name.ts'
import { namedSites } from '../../../../core/trace/injection.ts'
import { affectedLinks } from '../../../../core/fault/link-faults.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { useFaultLimit } from '../../../stores/actions/use-fault-limit.ts'
import { useFaults } from '../../../stores/actions/use-faults.ts'
import { useInjectionDisabledReason } from '../../../stores/actions/use-injection-disabled-reason.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import type { RegionClick } from '../graph/use-topology.ts'
import DisabledReasonLabel from '../../faults/DisabledReasonLabel.vue'

const click = defineModel<RegionClick | null>({ required: true })
const workbench = useWorkbench()
const faults = useFaults()
const { allows } = useFaultLimit()
const reason = useInjectionDisabledReason()

const site = computed(() => click.value?.site ?? null)
const anchor = computed(() => ({
  getBoundingClientRect: () => new DOMRect(click.value?.clientX ?? 0, click.value?.clientY ?? 0, 1, 1),
}))
const actions = computed(() => {
  if (site.value === null) return []
  const target = siteTarget(site.value)
  const hasNodes = workbench.experiment.sites?.some(
    ({ name, nodes }) => name === site.value && nodes.length > 0,
  )
  const all: FaultAction[] = [
    { kind: 'partition', shape: 'isolate', target },
    { kind: 'crash', target },
  ]
  return all.filter(({ kind }) => allows(kind) && (kind === 'partition' || hasNodes))
})
const healable = computed(() =>
  workbench.faults.filter((fault) =>
    site.value === null
      ? affectedLinks(fault, workbench.ids).length > 0
      : namedSites(fault).includes(site.value),
  ),
)
</script>

<template>
  <DropdownMenuRoot :open="click !== null" :modal="false" @update:open="click = $event ? click : null">
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" :reference="anchor" :collision-padding="8">
        <DropdownMenuLabel v-if="site !== null" class="menu-label truncate">{{ site }}</DropdownMenuLabel>
        <DisabledReasonLabel :text="reason" />
        <DropdownMenuItem
          v-for="action in actions"
          :key="action.kind"
          class="menu-item"
          :disabled="reason !== null"
          @select="faults.inject(action)"
        >
          {{ t(`site.fault.${action.kind}`) }}
        </DropdownMenuItem>
        <DropdownMenuItem
          v-for="fault in healable"
          :key="fault.id"
          class="menu-item"
          :disabled="reason !== null"
          @select="faults.heal(fault.id)"
        >
          {{
            t('schedule.healThis', {
              what: formatFaultLabel(faultTitle([fault]), currentLanguage),
            })
          }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
