<script setup lang="ts">
import { computed } from 'vue'
import { countWhile } from '../../../core/base/count-while.ts'
import { formatNumber, t } from '../../kit/text/text.ts'
import { pointsMax } from './draw-order.ts'
import { useShownHistory } from './shown-history.ts'

/** The legend of the bars, limited to the states in the timeline. */
const { history, view } = useShownHistory()

const states = computed(() => {
  const present = new Set(history.operations.map(({ outcome }) => outcome))
  return (['ok', 'fail', 'info'] as const).filter((state) => present.has(state))
})
const visiblePointCount = computed(() => {
  const { pointTimes } = view.marks
  return (
    countWhile(pointTimes, (time) => time <= view.window.to) -
    countWhile(pointTimes, (time) => time < view.window.from)
  )
})
const omittedCount = computed(() => (history.opened?.operationCount ?? 0) - history.operations.length)
</script>

<template>
  <footer class="legend small button-row">
    <span v-for="state in states" :key="state" class="entry">
      <i class="bar" :class="state" aria-hidden="true" />{{ t(`outcome.${state}`) }}
    </span>
    <span v-if="view.marks.counterexample.length > 0" class="entry">
      <i class="bar evidence" aria-hidden="true" />{{ t('analysis.isEvidence') }}
    </span>
    <span v-if="view.marks.blocked !== null" class="entry">
      <i class="stop" aria-hidden="true" />{{ t('analysis.isBlocked') }}
    </span>
    <span v-if="view.marks.order.length > 0" class="entry">
      <i class="point" aria-hidden="true" />{{
        visiblePointCount > pointsMax
          ? t('analysis.orderFar', { count: formatNumber(visiblePointCount) })
          : t('analysis.order')
      }}
    </span>
    <span v-if="omittedCount > 0 && !history.isBusy" class="entry">{{
      t('analysis.cut', { count: formatNumber(omittedCount) })
    }}</span>
    <span class="hint-text soft">{{ t('analysis.pictureHint') }}</span>
  </footer>
</template>

<style scoped>
.legend {
  flex: none;
  gap: 2px 16px;
  padding: 5px 12px;
  border-top: 1px solid var(--line);
  background: var(--panel);
}

.entry {
  display: inline-flex;
  align-items: center;
  gap: 6px;
}

.hint-text {
  margin-left: auto;
}

/* Where there is no room for both, the legend has priority. */
@container (max-width: 1080px) {
  .hint-text {
    display: none;
  }
}

.bar {
  width: 18px;
  height: 10px;
  border: 1px solid var(--accent);
  background: var(--accent-ground);
}

.bar.fail {
  border-color: var(--text-faint);
  background: linear-gradient(var(--text-soft), var(--text-soft)) center / 100% 1px no-repeat;
}

.bar.info {
  border: 1px dashed var(--unknown);
  border-right: 0;
  border-left: 2px solid var(--unknown);
  background: transparent;
}

.bar.evidence {
  border: 2px solid var(--violation);
  background: var(--violation-ground);
}

.stop {
  width: 12px;
  height: 12px;
  border-radius: 50%;
  background: linear-gradient(var(--violation-ground), var(--violation-ground)) center / 8px 2px no-repeat
    var(--violation);
}

.point {
  width: 7px;
  height: 7px;
  background: var(--text);
  transform: rotate(45deg);
}
</style>
