<script setup lang="ts">
import { entriesText, offeredReadings, withMapping } from '../../core/history/mapping/mapping.ts'
import { offeredChoices, offeredModels, type Choice } from '../../core/history/open-question.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { useAnalysis } from '../stores/analysis.ts'

/** The answers to the question on which a verdict depends. A click checks the file again with that answer. */
const { verdict } = defineProps<{ verdict: Verdict }>()
const analysis = useAnalysis()
const notices = useNotices()

function choose({ reading }: Choice): void {
  analysis.choices = withMapping(analysis.choices, offeredReadings(verdict)[reading]!.mapping)
  analysis.reopen().catch(notices.showError)
}

function chooseModel(model: string): void {
  analysis.setOptions({ model })
  analysis.runChecks().catch(notices.showError)
}
</script>

<template>
  <ul class="readings" data-testid="reading-choices">
    <li v-for="choice in offeredChoices(verdict)" :key="choice.reading">
      <button class="button reading" type="button" :disabled="!analysis.canReopen" @click="choose(choice)">
        <code>{{ entriesText(choice.entries) }}</code>
        <span class="chip" :class="choice.answer">→ {{ t(`answer.${choice.answer}`) }}</span>
      </button>
    </li>
    <li v-for="{ model, answer } in offeredModels(verdict)" :key="model">
      <button class="button reading" type="button" @click="chooseModel(model)">
        <code>{{ model }}</code>
        <span class="chip" :class="answer">→ {{ t(`answer.${answer}`) }}</span>
      </button>
    </li>
  </ul>
</template>

<style scoped>
.readings {
  display: grid;
  gap: 4px;
  padding: 4px 12px;
}

.reading {
  justify-content: space-between;
  width: 100%;
  height: auto;
  padding-block: 4px;
  text-align: left;
  white-space: normal;
  overflow-wrap: anywhere;
}

.chip {
  flex: none;
}
</style>
