<script setup lang="ts">
/** The context menu of a link. */
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
} from 'reka-ui'
import { computed } from 'vue'
import type { FaultAction } from '../../../../core/model/fault.ts'
import { affectedLinks } from '../../../../core/fault/link-faults.ts'
import { t } from '../../../kit/text/text.ts'
import { useFaultLimit } from '../../../stores/actions/use-fault-limit.ts'
import { useFaults } from '../../../stores/actions/use-faults.ts'
import { useInjectionDisabledReason } from '../../../stores/actions/use-injection-disabled-reason.ts'
import type { LinkClick } from '../graph/use-topology.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import DisabledReasonLabel from '../../faults/DisabledReasonLabel.vue'

const click = defineModel<LinkClick | null>({ required: true })
const workbench = useWorkbench()
const faults = useFaults()
const { allows, reason } = useFaultLimit()

const links = computed(() => (click.value === null ? '' : `${click.value.from}-${click.value.to}`))
const disabledReason = useInjectionDisabledReason()
const linkFaults = computed(() =>
  workbench.faults.filter((fault) => {
    const touched = affectedLinks(fault, workbench.ids, workbench.experiment.deeds)
    const { from, to } = click.value ?? { from: '', to: '' }
    return touched.includes(`${from}>${to}`) || touched.includes(`${to}>${from}`)
  }),
)
/** The menu is anchored to a point, not to a button. */
const anchor = computed(() => ({
  getBoundingClientRect: () => new DOMRect(click.value?.clientX ?? 0, click.value?.clientY ?? 0, 1, 1),
}))
const choices = computed<readonly { readonly labelKey: string; readonly action: FaultAction }[]>(() => {
  const { from, to } = click.value ?? { from: '', to: '' }
  return [
    { labelKey: 'faults.cutLink', action: { kind: 'loss', links: links.value, probability: 1 } },
    { labelKey: 'faults.cutOneWay', action: { kind: 'loss', links: `${from}>${to}`, probability: 1 } },
    { labelKey: 'faults.loseThird', action: { kind: 'loss', links: links.value, probability: 0.3 } },
    {
      labelKey: 'faults.delayLink',
      action: { kind: 'delay', links: links.value, meanMs: 100, jitterMs: 30 },
    },
    { labelKey: 'faults.duplicateLink', action: { kind: 'duplicate', links: links.value, probability: 0.3 } },
    {
      labelKey: 'faults.reorderLink',
      action: { kind: 'reorder', links: links.value, probability: 0.3, windowMs: 50 },
    },
  ]
})

const offered = computed(() => choices.value.filter(({ action }) => allows(action.kind)))

function close(isOpen: boolean): void {
  if (!isOpen) click.value = null
}
</script>

<template>
  <DropdownMenuRoot :open="click !== null" :modal="false" @update:open="close">
    <DropdownMenuPortal>
      <DropdownMenuContent class="menu" :reference="anchor" :collision-padding="8">
        <DropdownMenuLabel class="menu-label mono">{{ click?.from }} – {{ click?.to }}</DropdownMenuLabel>
        <DisabledReasonLabel :text="offered.length === 0 ? reason : disabledReason" />
        <DropdownMenuItem
          v-for="choice in offered"
          :key="choice.labelKey"
          class="menu-item"
          :disabled="disabledReason !== null"
          :title="disabledReason"
          @select="faults.inject(choice.action)"
        >
          {{ t(choice.labelKey, { from: click?.from ?? '', to: click?.to ?? '' }) }}
        </DropdownMenuItem>
        <template v-if="linkFaults.length > 0">
          <DropdownMenuSeparator class="menu-line" />
          <DropdownMenuItem
            v-for="fault in linkFaults"
            :key="fault.id"
            class="menu-item"
            :disabled="disabledReason !== null"
            :title="disabledReason"
            @select="faults.heal(fault.id)"
          >
            {{ t('faults.healOne', { fault: fault.id }) }}
          </DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
