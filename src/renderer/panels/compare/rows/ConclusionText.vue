<script setup lang="ts">
import { joinSentences, type Conclusion } from '../../../../core/comparison/conclusion.ts'
import { headlineMarkup } from '../../../../core/report/comparison/row-views.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'

const { conclusion, notes = [] } = defineProps<{
  /** Null while the runs go on. */
  conclusion: Conclusion | null
  notes?: readonly string[]
}>()
</script>

<template>
  <div class="text" data-testid="conclusion" aria-live="polite">
    <h2 v-if="conclusion === null" class="conclusion waiting">{{ t('comparison.waiting') }}</h2>
    <MarkupView v-else :markup="headlineMarkup(conclusion.headline, currentLanguage)" />
    <p class="support">{{ joinSentences(conclusion?.details ?? [], currentLanguage) }}<slot /></p>
    <p v-for="warning in [...(conclusion?.warnings ?? []), ...notes]" :key="warning" class="warning">
      {{ warning }}
    </p>
  </div>
</template>

<style scoped>
.text {
  --conclusion-size: clamp(17px, 1.65cqw, 30px);
}

.text > .waiting {
  color: var(--text-soft);
}

.support {
  min-height: 1.5em;
  margin-top: 4px;
  color: var(--text-soft);
  font-size: clamp(13px, 1.1cqw, 18px);
  line-height: 1.5;
  overflow-wrap: anywhere;
}

.warning {
  margin-top: 4px;
  padding: 1px 10px;
  border-left: 3px solid var(--fault);
  overflow-wrap: anywhere;
}
</style>
