<script setup lang="ts">
import { computed } from 'vue'
import type { NodeId } from '../../../core/model/identity.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { toggledGroups } from '../../stores/experiment/fault-edits.ts'
import MemberToggles from '../experiment/MemberToggles.vue'
import { useLockReason } from '../experiment/use-field-state.ts'
import { siteTarget } from '../../../core/model/settings/sites.ts'
import { isSelector } from '../../../core/fault/selector.ts'

/** The groups of a partition: one row of toggles per group. */
const { groups, inDraft } = defineProps<{ groups: readonly (readonly NodeId[])[]; inDraft: boolean }>()
const emit = defineEmits<{ change: [groups: NodeId[][]] }>()
const workbench = useWorkbench()
const lockReason = useLockReason()

const reason = computed(() => (inDraft ? lockReason.value : ''))
const places = computed(() => [
  ...workbench.ids,
  ...(workbench.experiment.sites ?? []).map(({ name }) => siteTarget(name)),
])
/** Roles are written in files and labs; here they can only be moved or removed. */
const candidates = computed(() => [...places.value, ...groups.flat().filter(isSelector)])
/** The last row is empty and starts another group. */
const rows = computed(() =>
  groups.length < places.value.length && reason.value === '' ? [...groups, []] : groups,
)
</script>

<template>
  <MemberToggles
    v-for="(group, index) in rows"
    :key="index"
    :label="t('faults.group', { number: index + 1 })"
    :candidates="candidates"
    :members="group"
    :lock-reason="reason"
    @toggle="(member) => emit('change', toggledGroups(groups, index, member))"
  />
</template>
