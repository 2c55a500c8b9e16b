<script setup lang="ts">
/** The saved comparisons that stand below no run. Each opens in the workbench's Experiment tab. */
import { computed } from 'vue'
import { chooseFile } from '../../kit/files/file-dialog.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text/text.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useCampaigns } from '../../stores/library/campaigns.ts'
import { useRuns } from '../../stores/library/runs.ts'
import { useSavedComparisons } from '../../stores/library/use-saved-comparisons.ts'
import ComparisonList from '../../panels/library/ComparisonList.vue'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import ReadFailure from '../../kit/ReadFailure.vue'

const campaigns = useCampaigns()
const navigation = useNavigation()
const notices = useNotices()
const openComparison = useOpenComparison()
const runs = useRuns()

// The list has no place for a campaign that cannot be read, so its error is shown here.
void notices.attempt(campaigns.load)
void runs.load()
const { listed: all, error, remove } = useSavedComparisons()
const listed = computed(() =>
  all.value?.filter(({ plan }) => !runs.runs.some(({ id }) => id === plan.fromRun)),
)

async function openFile(file: File | null): Promise<void> {
  if (file) await openComparison.file(file)
}

function compareWorkbench(): void {
  navigation.go({ view: 'workbench' }, 'experiment')
}
</script>

<template>
  <div class="page">
    <div class="page-body">
      <header class="page-head">
        <h1>{{ t('app.campaign') }}</h1>
        <button class="button" type="button" @click="chooseFile('.campaign').then(openFile)">
          <Icon name="open" />{{ t('campaign.open') }}
        </button>
        <button class="button primary" type="button" @click="compareWorkbench">
          {{ t('campaign.new') }}
        </button>
      </header>
      <ReadFailure :error="error" />
      <p v-if="listed?.length === 0" class="soft">{{ t('campaign.about') }}</p>
      <ComparisonList :comparisons="listed ?? []" @remove="remove" />
    </div>
  </div>
</template>
