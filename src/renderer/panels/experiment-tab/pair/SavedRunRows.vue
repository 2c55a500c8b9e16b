<script setup lang="ts">
/** Saved runs as rows. */
import { computed, useTemplateRef } from 'vue'
import { apiClient } from '../../../api/api-client.ts'
import { useElementSize } from '../../../kit/element-size.ts'
import ReadFailure from '../../../kit/ReadFailure.vue'
import { t } from '../../../kit/text/text.ts'
import { useOpenRun } from '../../../stores/actions/use-open-run.ts'
import { useQuery } from '../../../stores/host/use-query.ts'
import { useRunTitle } from '../../../stores/library/use-run-title.ts'
import { usePlace } from '../../../stores/ui/place.ts'
import ComparisonRows from '../rows/ComparisonRows.vue'
import ConclusionText from '../rows/ConclusionText.vue'
import { savedComparison, setupText } from './pair-comparison.ts'
import { useComparedDetails } from './use-compared-details.ts'

const { ids } = defineProps<{ ids: readonly string[] }>()
const openRun = useOpenRun()
const place = usePlace()
const titleOf = useRunTitle()
const paneSize = useElementSize(useTemplateRef<HTMLElement>('pane'), { width: 1366, height: 670 })
const headlineHeight = 84

// The others stay when a run has been deleted.
const runs = useQuery(
  (...all: string[]) => Promise.allSettled(all.map((id) => apiClient().request('runs.open', id))),
  () => [...ids],
)
const { details, error } = useComparedDetails(() =>
  (runs.data.value ?? []).flatMap((one) => (one.status === 'fulfilled' ? one.value : [])),
)
const missing = computed(() =>
  (runs.data.value ?? []).flatMap((one) => (one.status === 'rejected' ? (one.reason as Error) : [])),
)
const names = computed(() =>
  details.value.map(({ summary, experiment }, i) => ({
    name: `${'ABCDEF'[i]!}: ${titleOf(summary)}`,
    gloss: setupText(experiment),
  })),
)
const compared = computed(() => (details.value.length === 0 ? null : savedComparison(details.value)))
</script>

<template>
  <div ref="pane" class="pane" data-testid="saved-rows">
    <ReadFailure v-if="error" :error="error" />
    <p v-else-if="missing.length === ids.length" class="empty" role="alert">{{ missing[0]!.message }}</p>
    <p v-else-if="compared === null" class="empty" role="status">{{ t('compare.opening') }}</p>
    <div v-else data-picture>
      <div class="top">
        <ConclusionText :conclusion="compared.conclusion">
          {{ missing.map(({ message }) => message).join(t('text.sentenceSeparator')) }}
        </ConclusionText>
        <button class="button" type="button" data-no-picture @click="place.go({ compared: null })">
          {{ t('comparison.back') }}
        </button>
      </div>
      <ComparisonRows
        :comparison="compared.comparison"
        :names="names"
        :height="paneSize.height.value - headlineHeight"
        @open="(row) => openRun(details[row]!.summary.id)"
      />
    </div>
  </div>
</template>

<style scoped>
.pane {
  overflow: auto;
  padding: 12px 20px;
}

.top {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: start;
}
</style>
