<script setup lang="ts">
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { lab } from '../api/lab.ts'
import { newest } from '../kit/newest.ts'
import type { Track } from './line-track.ts'
import LineTrack from './LineTrack.vue'
import { useTimeView } from './time-view.ts'
import type { TimedRun } from './timed-run.ts'

/** How far the copies differ in the middle of each window. The run is stepped again for it, so it grows from the left. */
const { run, windowUs, atUs } = defineProps<{ run: TimedRun; windowUs: number; atUs: number | null }>()
const { t } = useI18n()
const view = useTimeView()

/** Whoever moves the playhead meanwhile waits for so many windows. */
const portion = 16
const values = shallowRef<readonly number[]>([])
const problem = ref('')
let isGone = false
onScopeDispose(() => (isGone = true))

/** Windows that are over and recorded. */
const count = computed(() =>
  Math.min(Math.floor(run.ranUs / windowUs), (run.measures?.series.throughput.length ?? 0) - 1),
)
const ask = newest(async (id: string) => {
  const known = values.value
  const length = Math.min(portion, count.value - known.length)
  if (isGone || length <= 0 || problem.value !== '') return
  const timesUs = Array.from({ length }, (_, i) => Math.round((known.length + i + 0.5) * windowUs))
  try {
    values.value = [...known, ...(await lab().request('runs.copies', id, timesUs))]
  } catch (error) {
    problem.value = error instanceof Error ? error.message : String(error)
  }
})
watch(
  [count, values],
  () => {
    if (run.runId !== null) void ask(run.runId)
  },
  { immediate: true },
)

const track = computed((): Track => {
  const title = t('tracks.differing')
  const lines = [{ label: title, values: values.value, token: 'series-2', filled: true }]
  const sentence = t('tracks.copiesSentence', { count: Math.max(0, ...values.value) })
  return { id: 'copies', title, unit: t('tracks.copies'), lines, isLog: false, max: null, sentence }
})
</script>

<template>
  <LineTrack :track="track" :window-us="windowUs" :span="view.span" :at-us="atUs">
    <p v-if="problem !== ''" class="problem soft small" :title="problem">{{ problem }}</p>
  </LineTrack>
</template>

<style scoped>
.problem {
  overflow: hidden;
  line-height: 28px;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
