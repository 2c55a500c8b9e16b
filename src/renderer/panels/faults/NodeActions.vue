<script setup lang="ts">
import { ContextMenuRoot, ContextMenuTrigger } from 'reka-ui'
import { computed } from 'vue'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { usePendingFaults } from '../../stores/run/pending-faults.ts'
import NodeMenu from './NodeMenu.vue'
import { openContextMenu } from './open-context-menu.ts'
import { useInjectionDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'
import { useNodeActions } from './use-node-actions.ts'
import { useOnCall } from '../../stores/run/on-call.ts'

/** Buttons for the most common faults of a node, and one that opens the full menu. */
const { node } = defineProps<{ node: string }>()
const onCall = useOnCall()
const workbench = useWorkbench()
const disabledReason = useInjectionDisabledReason()
const actions = useNodeActions(() => node)
const pending = usePendingFaults()
const note = computed(() => {
  if (disabledReason.value !== null || !workbench.isPast) return disabledReason.value
  return t('bench.goOnHint')
})
</script>

<template>
  <div v-if="!onCall.isOnStage" class="actions" role="group" :aria-label="t('bench.nodeActions', { node })">
    <!-- Keyed by position, so that a button keeps the focus when Crash becomes Restart. -->
    <button
      v-for="(action, index) in actions.main"
      :key="index"
      class="button"
      type="button"
      :disabled="action.disabledReason !== null"
      :title="action.disabledReason ?? `${action.label} (${action.shortcut})`"
      :aria-keyshortcuts="action.shortcut"
      @click="action.run()"
    >
      {{ action.label }}
    </button>
    <ContextMenuRoot :modal="false">
      <ContextMenuTrigger as-child>
        <button
          class="button narrow"
          type="button"
          aria-haspopup="menu"
          :aria-label="t('bench.moreFaults')"
          :title="t('bench.moreFaults')"
          @click="openContextMenu"
        >
          <Icon name="more" />
        </button>
      </ContextMenuTrigger>
      <NodeMenu :node="node" />
    </ContextMenuRoot>
    <span v-if="pending.nodes.has(node)" class="requested" role="status" :aria-label="t('faults.requested')"
      ><Icon name="wait"
    /></span>
    <p v-if="note !== null" class="note soft small">{{ note }}</p>
  </div>
</template>

<style scoped>
.actions {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 6px;
  padding: 8px 12px;
}

.requested {
  display: flex;
  align-items: center;
  color: var(--fault);
}

.note {
  width: 100%;
}
</style>
