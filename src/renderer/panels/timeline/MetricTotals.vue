<script setup lang="ts">
import { computed } from 'vue'
import { unmeasuredNotes, type Figure } from '../../../core/report/metric-figures.ts'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'
import Hint from '../../kit/Hint.vue'

/** The figures of one topic, each with its definition, and the reason for those that are not measurable. */
const { figures } = defineProps<{ title: string; figures: readonly Figure[] }>()
const measured = computed(() => figures.filter(({ isMeasured }) => isMeasured))
</script>

<template>
  <div class="totals">
    <h2>{{ title }}</h2>
    <dl v-if="measured.length > 0">
      <div v-for="{ id, value, isAnomaly } in measured" :key="id">
        <dt class="soft">
          <Hint :text="t(`metric.about.${id}`)" side="top"
            ><span class="name term" tabindex="0">{{ t(`metric.name.${id}`) }}</span></Hint
          >
        </dt>
        <dd :class="{ anomaly: isAnomaly }" :data-figure="id">{{ localize(value) }}</dd>
      </div>
    </dl>
    <p v-for="note in unmeasuredNotes(figures, currentLanguage)" :key="note" class="note soft">{{ note }}</p>
  </div>
</template>

<style scoped>
h2 {
  padding-bottom: 4px;
  border-bottom: 1px solid var(--line);
  color: var(--text);
  font-size: 15px;
  line-height: 20px;
}

dl > div {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  padding-top: 4px;
}

dd {
  text-align: right;
}

/* A topic's first figure is its main one. */
dl > :first-child dd {
  font-weight: 600;
}

.anomaly {
  color: var(--violation);
  font-weight: 600;
}

.note {
  padding-top: 6px;
  font-size: 12px;
  line-height: 16px;
}
</style>
