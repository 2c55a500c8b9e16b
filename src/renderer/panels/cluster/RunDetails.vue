<script setup lang="ts">
/** The details of the selected item, or the notes of a saved run. */
import { t } from '../../kit/text/text.ts'
import type { SideContent } from '../../stores/run/cluster/use-side-panel.ts'
import MessagePanel from '../inspector/MessagePanel.vue'
import NodeInspector from '../inspector/NodeInspector.vue'
import PanelFrame from './PanelFrame.vue'
import RunNotes from './RunNotes.vue'

defineProps<{ content: Exclude<SideContent, 'code'> }>()
</script>

<template>
  <MessagePanel v-if="content === 'message'" />
  <NodeInspector v-else-if="content === 'node'" />
  <PanelFrame v-else :title="t('bench.notes')"><RunNotes /></PanelFrame>
</template>
