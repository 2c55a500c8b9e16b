<script setup lang="ts">
import { computed } from 'vue'
import { withMapping } from '../../core/history/mapping/mapping.ts'
import { ignoredColumnsText, isProvisional, sourceLineText } from '../../core/history/provisional.ts'
import type { ReadingReport } from '../../core/history/reading-report.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { saveMapping } from './save-mapping.ts'

/** For a reading that rests on a guess: how the log was understood, and its confirmation. */
const { reading } = defineProps<{ reading: ReadingReport }>()
const analysis = useAnalysis()
const notices = useNotices()
const canConfirm = computed(() => isProvisional(reading, analysis.verdicts ?? []))

function confirm(): void {
  analysis.choices = withMapping(analysis.choices, reading.mapping ?? {})
  analysis.reopen().catch(notices.showError)
}
</script>

<template>
  <section class="guessed small" data-testid="guessed-reading">
    <h3>{{ t('logFormat.understoodAs') }}</h3>
    <div v-for="({ source, operation }, i) in reading.guessed?.examples" :key="i">
      <p v-for="line in source" :key="line.line" class="mono soft">{{ localize(sourceLineText(line)) }}</p>
      <p>{{ t('logFormat.readAs', { operation }) }}</p>
    </div>
    <p v-for="text in ignoredColumnsText(reading)" :key="text.key">{{ localize(text) }}</p>
    <div class="actions button-row">
      <button
        v-if="canConfirm"
        class="button primary"
        type="button"
        :disabled="!analysis.canReopen"
        @click="confirm"
      >
        {{ t('analysis.confirmReading') }}
      </button>
      <button class="button" type="button" @click="saveMapping(reading, analysis.verdicts ?? [])">
        {{ t('analysis.saveReading') }}
      </button>
    </div>
    <p v-if="!analysis.canReopen" class="soft">{{ t('analysis.openHereToMap') }}</p>
  </section>
</template>

<style scoped>
.guessed {
  display: grid;
  gap: 6px;
  padding: 8px 12px;
  border-top: 1px solid var(--line);
  color: var(--text);
  overflow-wrap: anywhere;
}

h3 {
  font-size: inherit;
}
</style>
