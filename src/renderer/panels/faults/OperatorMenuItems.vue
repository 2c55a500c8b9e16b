<script setup lang="ts">
/** The actions of an incident on one node. Every node has the same, so that the menu reveals nothing. */
import { ContextMenuItem } from 'reka-ui'
import { computed } from 'vue'
import { t } from '../../kit/text/text.ts'
import { useOnCall } from '../../stores/run/on-call.ts'
import DisabledReasonLabel from './DisabledReasonLabel.vue'

defineProps<{ node: string }>()
const onCall = useOnCall()
const kinds = computed(() => onCall.step?.incident.actions.filter((kind) => kind !== 'add-node') ?? [])
</script>

<template>
  <DisabledReasonLabel :text="onCall.canAct ? null : t('onCall.whyEnded')" />
  <ContextMenuItem
    v-for="kind in kinds"
    :key="kind"
    class="menu-item operator"
    :disabled="!onCall.canAct"
    @select="onCall.act({ kind, node })"
  >
    <span>{{ t(`incident.menu.${kind}`) }}</span>
    <span class="soft small">{{ t(`incident.about.${kind}`, { node }) }}</span>
  </ContextMenuItem>
</template>

<style scoped>
.operator {
  display: grid;
  gap: 0;
  padding-block: 4px;
}
</style>
