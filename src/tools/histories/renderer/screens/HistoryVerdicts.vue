<script setup lang="ts">
import { computed } from 'vue'
import { offeredChoices, offeredModels } from '../../core/history/open-question.ts'
import { verdictStatement } from '../../../../core/narrative/verdict-text.ts'
import { toneOf } from '../../../../core/model/verdict.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { useCheckTitle } from '../../../../renderer/stores/ui/use-check-title.ts'
import { useHistoryView } from '../panels/history-view.ts'
import { useAnalysis } from '../stores/analysis.ts'
import GuessedReading from './GuessedReading.vue'
import HistoryCounterexample from './HistoryCounterexample.vue'
import ReadingChoices from './ReadingChoices.vue'
import Icon from '../../../../renderer/kit/Icon.vue'

/** One line per check, the worst first, and the findings of the selected one. */
const checkTitle = useCheckTitle()
const view = useHistoryView()
const analysis = useAnalysis()
const reading = computed(() => analysis.opened?.reading)
const icons = { ok: 'check', illegal: 'cross', unpromised: 'cross', unknown: 'question' } as const
</script>

<template>
  <section class="verdicts" :aria-label="t('analysis.verdicts')" data-testid="verdicts">
    <ul v-if="view.verdicts.length > 1" class="list">
      <li v-for="verdict in view.verdicts" :key="verdict.check">
        <button
          class="check press-line"
          type="button"
          :aria-pressed="verdict === view.verdict"
          :data-check="verdict.check"
          @click="view.check = verdict.check"
        >
          <span class="answer" :class="toneOf(verdict)">
            <Icon :name="icons[toneOf(verdict)]" />{{ t(`answer.${toneOf(verdict)}`) }}
          </span>
          <span class="title">{{ checkTitle(verdict.check, null) }}</span>
        </button>
      </li>
    </ul>
    <article v-if="view.verdict" class="shown" :class="toneOf(view.verdict)">
      <h2 class="head inline-row">
        <span
          class="chip answer"
          :class="toneOf(view.verdict)"
          data-testid="history-answer"
          :data-answer="toneOf(view.verdict)"
        >
          <Icon :name="icons[toneOf(view.verdict)]" />{{ t(`answer.${toneOf(view.verdict)}`) }}
        </span>
        <span class="title">{{ checkTitle(view.verdict.check, null) }}</span>
      </h2>
      <p class="sentence">{{ localize(view.verdict.sentence) }}</p>
      <p v-if="view.verdict.answer !== 'unknown'" class="sentence small soft">
        {{ localize(verdictStatement(view.verdict, null)) }}
      </p>
      <ReadingChoices
        v-if="offeredChoices(view.verdict).length + offeredModels(view.verdict).length > 0"
        :verdict="view.verdict"
      />
      <HistoryCounterexample v-else :verdict="view.verdict" />
      <GuessedReading v-if="reading?.guessed" :reading="reading" />
    </article>
  </section>
</template>

<style scoped>
.list {
  padding: 4px 0;
  border-bottom: 1px solid var(--line);
}

.check {
  align-items: center;
  padding: 0 12px;
}

.check .answer {
  flex: none;
  width: 104px;
}

.head {
  padding: 12px 12px 8px;
  color: var(--text);
  font-size: var(--size-text);
}

.chip {
  flex: none;
  height: 24px;
  padding: 0 10px;
  border: 1px solid currentcolor;
  border-radius: 12px;
}

.chip.illegal {
  background: var(--violation-ground);
}

.chip.unpromised {
  border-style: dashed;
}

.sentence {
  padding: 0 12px 8px;
}
</style>
