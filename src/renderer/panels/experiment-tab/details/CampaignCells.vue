<script setup lang="ts">
/** Every metric of a campaign with its confidence interval. */
import { computed } from 'vue'
import type { CampaignState, Setting } from '../../../../contract/campaign.ts'
import { rowLabel, settingTitle } from '../../../../core/comparison/setting-label.ts'
import { intervalText, measureTables } from '../../../../core/measure/campaign-tables.ts'
import { campaignMetrics, siteMeasures, type CampaignMeasure } from '../../../../core/measure/metric-keys.ts'
import { metricTitle } from '../../../../core/measure/metric-title.ts'
import Hint from '../../../kit/Hint.vue'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'

const { state } = defineProps<{ state: CampaignState }>()

const labelOf = (settings: readonly Setting[]): string =>
  settings
    .map((setting) => rowLabel(state.plan.experiment, [setting], currentLanguage.value))
    .map(({ name, fullName = name }) => fullName)
    .join(', ')
/** The current definition does not describe a measure that was stored under an earlier definition. */
const definitionOf = (name: CampaignMeasure): string | undefined =>
  state.result.earlierDefinition.includes(name) ? undefined : t(`metric.about.${campaignMetrics[name]}`)
const titles = computed(() =>
  state.plan.grid.map(({ path }) => settingTitle(state.plan.experiment, path, currentLanguage.value)),
)
const tables = computed(() => measureTables(state.result.cells))
const siteRows = computed(() =>
  state.result.cells.flatMap((cell) => (cell.sites ?? []).map((site) => ({ cell, site }))),
)
function titleOf(name: CampaignMeasure): string {
  const title = localize(metricTitle(campaignMetrics[name]))
  return state.result.earlierDefinition.includes(name) ? t('campaign.earlierTitle', { title }) : title
}
</script>

<template>
  <section>
    <h2>{{ t('comparison.metrics') }}</h2>
    <p class="soft about">{{ t('campaign.interval') }}</p>
    <div
      v-for="{ topic, measures } in tables"
      :key="topic"
      class="scroll"
      tabindex="0"
      role="group"
      :aria-label="t(`campaign.table-${topic}`)"
    >
      <table class="grid-table">
        <caption>
          {{ t(`campaign.table-${topic}`) }}
        </caption>
        <thead>
          <tr>
            <th v-for="title in titles" :key="title" scope="col">{{ title }}</th>
            <th v-if="topic === 'availability'" scope="col">{{ t('campaign.runs') }}</th>
            <th v-if="topic === 'availability'" scope="col">{{ t('campaign.failed') }}</th>
            <th v-for="name in measures" :key="name" scope="col">
              <Hint v-if="definitionOf(name)" :text="definitionOf(name)!">
                <span class="term" tabindex="0">{{ titleOf(name) }}</span>
              </Hint>
              <template v-else>{{ titleOf(name) }}</template>
            </th>
            <th v-if="topic === 'availability'" scope="col">{{ t('campaign.neverRecovered') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(cell, index) in state.result.cells" :key="index">
            <th v-for="setting in cell.settings" :key="setting.path" scope="row">
              {{ labelOf([setting]) }}
            </th>
            <td v-if="topic === 'availability'" class="mono">{{ cell.runs }}</td>
            <td v-if="topic === 'availability'" class="mono">{{ cell.failed }}</td>
            <td v-for="name in measures" :key="name" class="mono">
              {{ intervalText(cell.measures[name], name, cell.runs) }}
            </td>
            <td v-if="topic === 'availability'" class="mono">{{ cell.neverRecovered ?? '–' }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <div
      v-if="siteRows.length > 0"
      class="scroll"
      tabindex="0"
      role="group"
      :aria-label="t('campaign.table-sites')"
    >
      <table class="grid-table">
        <caption>
          {{ t('campaign.table-sites') }}
        </caption>
        <thead>
          <tr>
            <th v-for="title in titles" :key="title" scope="col">{{ title }}</th>
            <th scope="col">{{ t('site.site') }}</th>
            <th v-for="name in siteMeasures" :key="name" scope="col">{{ titleOf(name) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ cell, site }, index) in siteRows" :key="index">
            <th v-for="setting in cell.settings" :key="setting.path" scope="row">
              {{ labelOf([setting]) }}
            </th>
            <th scope="row">{{ site.name }}</th>
            <td v-for="name in siteMeasures" :key="name" class="mono">
              {{ intervalText(site.measures[name], name, cell.runs) }}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
.about {
  margin: 4px 0 8px;
}

.scroll {
  margin-bottom: 16px;
  overflow-x: auto;
}

caption {
  padding-bottom: 4px;
  font-weight: 600;
  text-align: start;
}

table {
  width: 100%;
  white-space: nowrap;
}

thead th {
  padding-block: 4px;
  line-height: 1.2;
  vertical-align: bottom;
  white-space: normal;
}
</style>
