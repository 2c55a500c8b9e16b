<script setup lang="ts">
import { computed } from 'vue'
import type { HistorySample } from '../../../../contract/history.ts'
import { currentLanguage, t } from '../../../../renderer/kit/text/text.ts'
import { titledModels } from './titled-models.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useHistoryModels } from '../stores/history-models.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import HistoryReadError from './HistoryReadError.vue'
import Icon from '../../../../renderer/kit/Icon.vue'
import { useQuery } from '../../../../renderer/stores/host/use-query.ts'

/** The empty state: the supported inputs, and samples to try. */
const emit = defineEmits<{ open: [] }>()
const analysis = useAnalysis()
const modelStore = useHistoryModels()
const notices = useNotices()
const formats = ['edn', 'log', 'jsonl', 'csv', 'run'] as const
const models = computed(() =>
  titledModels(modelStore.models, currentLanguage.value).filter(({ isVariant }) => !isVariant),
)

const { data: samples } = useQuery('histories.samples', () => [])
useQuery(modelStore.load, () => [])

async function openSample(sample: HistorySample): Promise<void> {
  await notices.attempt(() =>
    analysis.openStored({ kind: 'sample', id: sample.id }, sample.title[currentLanguage.value], sample.model),
  )
}
</script>

<template>
  <div class="page">
    <div class="page-body welcome">
      <section class="first">
        <h1>{{ t('analysis.title') }}</h1>
        <p class="soft lead">{{ t('analysis.lead') }}</p>
        <HistoryReadError v-if="analysis.problem" :problem="analysis.problem" />
        <div class="drop flex-column">
          <button class="button primary big" type="button" @click="emit('open')">
            <Icon name="open" />{{ t('analysis.open') }}
          </button>
          <p class="soft">{{ t('analysis.dropHere') }}</p>
        </div>
      </section>
      <div class="column flex-column">
        <section>
          <h2>{{ t('analysis.samples') }}</h2>
          <ul>
            <li v-for="sample in samples" :key="sample.id">
              <button class="sample" type="button" :data-sample="sample.id" @click="openSample(sample)">
                <strong>{{ sample.title[currentLanguage] }}</strong>
                <span class="soft">{{ sample.story[currentLanguage] }}</span>
              </button>
            </li>
          </ul>
        </section>
        <section>
          <h2>{{ t('analysis.formats') }}</h2>
          <dl>
            <div v-for="format in formats" :key="format" class="row">
              <dt>{{ t(`analysis.format-${format}`) }}</dt>
              <dd class="soft">{{ t(`analysis.about-${format}`) }}</dd>
            </div>
          </dl>
        </section>
      </div>
      <section>
        <h2>{{ t('analysis.models') }}</h2>
        <dl>
          <div v-for="model in models" :key="model.id" class="row">
            <dt>{{ model.title }}</dt>
            <dd class="soft">{{ model.operations }}</dd>
          </div>
        </dl>
      </section>
    </div>
  </div>
</template>

<style scoped>
.welcome {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  gap: 20px 48px;
}

@media (width < 720px) {
  .welcome {
    grid-template-columns: minmax(0, 1fr);
  }
}

.first {
  grid-column: 1 / -1;
}

.column {
  gap: 20px;
}

.lead {
  max-width: 72ch;
  margin: 4px 0 16px;
}

.drop {
  align-items: center;
  gap: 8px;
  padding: 24px;
  border: 1px dashed var(--line-strong);
  border-radius: 6px;
}

.big {
  min-height: 40px;
  padding: 0 20px;
  font-size: var(--size-title);
}

h2 {
  padding: 8px 0 6px;
  border-bottom: 1px solid var(--line);
}

.sample {
  display: flex;
  flex-direction: column;
  width: 100%;
  padding: 8px;
  border-bottom: 1px solid var(--line);
  text-align: left;
}

.sample:hover {
  background: var(--hover);
}

.row {
  display: grid;
  grid-template-columns: minmax(96px, 1fr) 3fr;
  gap: 12px;
  padding: 4px 8px;
}
</style>
