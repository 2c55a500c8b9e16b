<script setup lang="ts">
import { computed } from 'vue'
import { formatNumber, t } from '../../../../renderer/kit/text/text.ts'
import { keyCounts } from '../../../../renderer/panels/history/operation-keys.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useHistoryView } from '../panels/history-view.ts'
import Hint from '../../../../renderer/kit/Hint.vue'
import HistoryExport from './HistoryExport.vue'
import Icon from '../../../../renderer/kit/Icon.vue'
import IconButton from '../../../../renderer/kit/IconButton.vue'

/** The open history's name and its navigation controls. */
const emit = defineEmits<{ open: [] }>()
const analysis = useAnalysis()
const view = useHistoryView()
const keysMax = 2000

const summary = computed(() => {
  const { format, operationCount, processCount, keyCount } = analysis.opened!
  const counts = {
    operations: formatNumber(operationCount),
    processes: formatNumber(processCount),
    keys: formatNumber(keyCount),
  }
  return `${t(keyCount > 1 ? 'analysis.facts' : 'analysis.factsNoKeys', counts)} · ${format}`
})
const keys = computed(() => [...keyCounts(analysis.operations, keysMax)])
const counterexampleSize = computed(() => view.marks.counterexample.length)
const position = computed(() => view.marks.counterexample.indexOf(view.focused ?? -1) + 1)

function chooseKey(event: Event): void {
  const { selectedIndex } = event.target as HTMLSelectElement
  view.key = keys.value[selectedIndex - 1]?.[0] ?? null
}
</script>

<template>
  <header class="bar wrapping-row">
    <button class="button" type="button" @click="emit('open')">
      <Icon name="open" />{{ t('analysis.open') }}
    </button>
    <div class="what">
      <h1 class="name truncate" :title="analysis.name">{{ analysis.name }}</h1>
      <p class="truncate small soft" :title="summary">{{ summary }}</p>
    </div>
    <select
      v-if="keys.length > 1"
      class="keys"
      :aria-label="t('analysis.chooseKey')"
      :value="view.key ?? ''"
      @change="chooseKey"
    >
      <option value="">{{ t('analysis.allKeys') }}</option>
      <option v-for="[key, operations] in keys" :key="key" :value="key">{{ key }} ({{ operations }})</option>
    </select>
    <div v-if="counterexampleSize > 0" class="group inline-row">
      <Hint :text="`${t('analysis.keyEvidence')} (E)`">
        <button class="button" type="button" @click="view.showCounterexample">
          <Icon name="target" />{{ t('analysis.toEvidence') }}
        </button>
      </Hint>
      <IconButton icon="back" :label="t('analysis.previous')" @click="view.stepCounterexample(-1)" />
      <span class="small soft mono">{{ position || '–' }} / {{ counterexampleSize }}</span>
      <IconButton icon="next" :label="t('analysis.next')" @click="view.stepCounterexample(1)" />
    </div>
    <Hint :text="`${t('analysis.keyFit')} (F)`">
      <button
        class="button narrow"
        type="button"
        :disabled="view.isWhole"
        :title="view.isWhole ? t('analysis.allShown') : undefined"
        @click="view.fit"
      >
        <Icon name="fit" />{{ t('analysis.fit') }}
      </button>
    </Hint>
    <HistoryExport />
    <IconButton icon="close" :label="t('analysis.close')" @click="analysis.close" />
  </header>
</template>

<style scoped>
.bar {
  flex: none;
  gap: 4px 8px;
  min-height: 44px;
  padding: 4px 12px;
  border-bottom: 1px solid var(--line);
}

.what {
  flex: 1;
  min-width: 80px;
}

.name {
  font-size: var(--size-text);
  line-height: 18px;
}

.keys {
  width: auto;
  max-width: 160px;
}

.group {
  gap: 2px;
}
</style>
