<script setup lang="ts">
import { computed } from 'vue'
import { formatNumber, t } from '../../../../renderer/kit/text/text.ts'
import { useCheckTitle } from '../../../../renderer/stores/ui/use-check-title.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import ProgressBar from '../../../../renderer/kit/ProgressBar.vue'

/** The current task, with its progress and a cancel button. */
const checkTitle = useCheckTitle()
const analysis = useAnalysis()
const notices = useNotices()
const megabyte = 1_000_000

/** The completed fraction, from 0 to 1; null if unknown. */
const fraction = computed(() => {
  const { progress } = analysis
  if (progress.kind === 'reading')
    return progress.of === null || progress.of === 0 ? null : progress.bytes / progress.of
  if (progress.kind === 'checking') return (progress.done + progress.part) / Math.max(1, progress.of)
  return null
})
const text = computed(() => {
  const { progress, phase } = analysis
  if (phase === 'checking')
    return progress.kind === 'checking'
      ? t('analysis.checking', { check: checkTitle(progress.check, null) })
      : t('verdict.checking')
  if (phase === 'loading') return t('analysis.loading')
  const label = t(phase === 'sending' ? 'analysis.sending' : 'analysis.reading', { name: analysis.name })
  if (progress.kind !== 'reading' || progress.bytes === 0) return label
  return `${label} · ${t('analysis.megabytes', { count: formatNumber(Math.round(progress.bytes / megabyte)) })}`
})
</script>

<template>
  <ProgressBar
    data-testid="history-work"
    :text="text"
    :part="fraction"
    @cancel="analysis.cancel().catch(notices.showError)"
  />
</template>
