<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { eventTypes, type EventType } from './event-types.ts'
import { useSelection } from '../../stores/run/selection.ts'

/** Narrows the event list to one type of event, one node, or both. */
const type = defineModel<EventType | null>('type', { required: true })
const workbench = useWorkbench()
const selection = useSelection()

const isRequested = ref(false)
/** A filter that is set is always shown. */
const isShown = computed(() => isRequested.value || type.value !== null || selection.feedNode !== null)
const typeField = ref<HTMLElement | null>(null)

async function show(): Promise<void> {
  isRequested.value = true
  await nextTick()
  typeField.value?.focus()
}

const labels: Readonly<Record<EventType, string>> = {
  faults: 'feed.type-faults',
  lifecycle: 'feed.type-lifecycle',
  roles: 'feed.type-roles',
  protocol: 'feed.type-protocol',
}
</script>

<template>
  <button v-if="!isShown" class="button quiet narrow small" type="button" @click="show">
    {{ t('feed.showFilters') }}
  </button>
  <div v-else class="filters">
    <select ref="typeField" v-model="type" :aria-label="t('feed.filterType')">
      <option :value="null">{{ t('feed.allTypes') }}</option>
      <option v-for="eventType in eventTypes" :key="eventType" :value="eventType">
        {{ t(labels[eventType]) }}
      </option>
    </select>
    <select v-model="selection.feedNode" :aria-label="t('feed.filter')">
      <option :value="null">{{ t('feed.all') }}</option>
      <option v-for="id in workbench.ids" :key="id" :value="id">{{ id }}</option>
    </select>
  </div>
</template>

<style scoped>
.filters {
  display: flex;
  flex: none;
  gap: 4px;
}

.button {
  min-height: 24px;
  height: 24px;
}

select {
  width: auto;
  min-height: 24px;
  font-size: var(--size-small);
}
</style>
