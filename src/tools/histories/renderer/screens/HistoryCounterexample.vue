<script setup lang="ts">
import { computed } from 'vue'
import type { Verdict } from '../../../../core/model/verdict.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { counterexampleDetails, furtherReasons } from './counterexample-details.ts'
import { operationText } from '../../../../core/history/recorded-text.ts'
import { useOperationLabels } from '../../../../renderer/panels/history/use-operation-labels.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useHistoryView } from '../panels/history-view.ts'

/** The counterexample of a verdict: the reasons, the edges of the cycle, and the operations involved. */
const { verdict } = defineProps<{ verdict: Verdict }>()
const labels = useOperationLabels()
const analysis = useAnalysis()
const view = useHistoryView()
/** A longer counterexample is shown in the timeline only. */
const rowsMax = 200

const facts = computed(() => counterexampleDetails(verdict.witness))
const reasons = computed(() => furtherReasons(verdict.witness))
const rows = computed(() =>
  view.marks.counterexample.slice(0, rowsMax).map((index) => analysis.operations[index]!),
)

function highlight(...indexes: readonly number[]): void {
  view.highlighted = new Set(indexes)
}

function chooseKey(key: string): void {
  view.key = view.key === key ? null : key
}
</script>

<template>
  <div>
    <section v-if="facts.keys.length > 1" class="part">
      <h3 class="section">{{ t('analysis.keysRefuted') }}</h3>
      <ul class="keys button-row">
        <li v-for="key in facts.keys" :key="key">
          <button
            class="key-chip mono"
            type="button"
            :aria-pressed="view.key === key"
            @click="chooseKey(key)"
          >
            {{ key }}
          </button>
        </li>
      </ul>
    </section>
    <section v-if="view.marks.cycle.length > 0" class="part" data-testid="cycle">
      <h3 class="section">{{ t('analysis.cycle') }}</h3>
      <ol>
        <li v-for="(edge, i) in view.marks.cycle" :key="i">
          <button
            class="edge press-line"
            type="button"
            @click="view.focus(edge.to)"
            @pointerenter="highlight(edge.from, edge.to)"
            @pointerleave="highlight()"
            @focus="highlight(edge.from, edge.to)"
            @blur="highlight()"
          >
            <span class="kind mono">{{ t(`analysis.edge-${edge.kind}`) }}</span>
            <span>{{ localize(edge.sentence) }}</span>
          </button>
        </li>
      </ol>
    </section>
    <section v-if="reasons.length > 0" class="part">
      <h3 class="section">{{ t(verdict.answer === 'illegal' ? 'analysis.reasons' : 'analysis.notes') }}</h3>
      <ol class="reasons soft">
        <li v-for="(reason, i) in reasons" :key="i">{{ localize(reason) }}</li>
      </ol>
    </section>
    <section v-if="rows.length > 0" class="part">
      <h3 class="section">{{ t('analysis.evidence', { count: view.marks.counterexample.length }) }}</h3>
      <table class="grid-table" data-testid="evidence-table">
        <thead>
          <tr>
            <th scope="col">{{ t('analysis.process') }}</th>
            <th scope="col">{{ t('analysis.operation') }}</th>
            <th scope="col">{{ t('analysis.when') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="operation in rows"
            :key="operation.index"
            :class="{ here: operation.index === view.focused }"
            @pointerenter="highlight(operation.index)"
            @pointerleave="highlight()"
          >
            <th scope="row" class="mono">
              {{ operation.process }}
              <span v-if="operation.node !== undefined" class="node soft">→ {{ operation.node }}</span>
            </th>
            <td class="mono">
              <button class="go mono text-link" type="button" @click="view.focus(operation.index)">
                {{ operationText(operation) }}
              </button>
              <span v-if="operation.index === view.marks.blocked" class="blocked small">{{
                t('analysis.isBlocked')
              }}</span>
            </td>
            <td class="small soft">{{ labels.formatSpan(operation) }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <section v-for="list in facts.lists" :key="list.name" class="part">
      <h3 class="section">{{ t(`analysis.${list.name}`) }}</h3>
      <ul class="keys button-row">
        <li v-for="value in list.values" :key="value" class="level">{{ value }}</li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.part {
  padding: 4px 0;
  border-top: 1px solid var(--line);
}

.keys {
  gap: 4px;
  padding: 2px 12px 6px;
}

.key-chip,
.level {
  min-height: 22px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: 3px;
  background: transparent;
}

.key-chip:hover,
.key-chip[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--accent-ground);
}

.reasons {
  padding: 0 12px 6px 30px;
  list-style: decimal;
}

.edge {
  padding-inline: 12px;
}

.here {
  background: var(--hover);
}

.kind {
  flex: none;
  padding: 0 5px;
  background: var(--violation);
  color: var(--ground);
  line-height: 16px;
}

.go {
  padding: 2px 0;
  overflow-wrap: anywhere;
}

.grid-table th:first-child {
  padding-left: 12px;
  color: var(--text);
}

.grid-table th,
.grid-table td {
  padding: 3px 8px;
  vertical-align: baseline;
}

.node {
  display: block;
  font-weight: normal;
  white-space: nowrap;
}

.blocked {
  display: block;
  color: var(--violation);
}
</style>
