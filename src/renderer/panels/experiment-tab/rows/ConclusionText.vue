<script setup lang="ts">
/** The headline, and a line that keeps it from being misread. Its height is fixed, so that the rows do not move. */
import { joinSentences, type Conclusion } from '../../../../core/comparison/conclusion.ts'
import { headlineMarkup } from '../../../../core/report/comparison/row-views.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { currentLanguage } from '../../../kit/text/text.ts'

const { conclusion, status = '' } = defineProps<{
  conclusion: Pick<Conclusion, 'headline' | 'notes'> | null
  /** The text that stands in the place of a missing conclusion. */
  status?: string
}>()
</script>

<template>
  <div class="text" data-testid="conclusion" aria-live="polite">
    <h2 v-if="conclusion === null" class="conclusion waiting">{{ status }}</h2>
    <MarkupView v-else :markup="headlineMarkup(conclusion.headline, currentLanguage)" />
    <p class="note soft">{{ joinSentences(conclusion?.notes ?? [], currentLanguage) }} <slot /></p>
  </div>
</template>

<style scoped>
.text {
  --conclusion-size: clamp(16px, 1.5cqw, 28px);

  min-height: calc(2.6 * var(--conclusion-size) + 22px);
  margin-inline: 13px;
}

.text > .waiting {
  color: var(--text-soft);
}

.note {
  margin-top: 2px;
  overflow-wrap: anywhere;
}
</style>
