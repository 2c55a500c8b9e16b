<script setup lang="ts">
/** The run's answers about data and service. An outage at the playhead takes the place of the second. */
import { computed } from 'vue'
import { toneOfOutage } from '../../../core/narrative/result/result-text.ts'
import { seconds, serviceAnswer } from '../../../core/narrative/result/service-answer.ts'
import { lookOf } from '../../../core/report/result/answers.ts'
import { localize, t } from '../../kit/text.ts'
import { useDataAnswer } from '../../stores/run/data-answer.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import AnswerIcon from '../result/AnswerIcon.vue'

const workbench = useWorkbench()
const data = useDataAnswer()
const result = computed(() => ({
  data: data.answer,
  service: serviceAnswer({ experiment: workbench.experiment, measures: workbench.measures }),
}))

const service = computed(() => {
  const { measures, nowUs, phase, experiment } = workbench
  const isDone = phase === 'done'
  // The measures of a run in progress lag behind the playhead.
  const endUs = experiment.durationSeconds * 1_000_000
  const outage = measures?.downtimes.find(
    ({ fromUs, untilUs, isOpen }) => fromUs < nowUs && nowUs < (isOpen ? endUs : untilUs),
  )
  if (measures !== null && outage !== undefined) {
    const text = t('status.service.outage', {
      time: localize(seconds(Math.min(nowUs, outage.untilUs) - outage.fromUs)),
    })
    return { icon: 'octagon', tone: toneOfOutage(measures, outage), text } as const
  }
  const { state, lead } = result.value.service
  if (state === 'unknown' && !isDone) return null
  const answer = localize(lead, { fullStop: false, shortTimes: true })
  return {
    ...lookOf(result.value, 'service'),
    text: t(`status.service.${isDone ? 'whole' : 'soFar'}`, { answer }),
  }
})
const answers = computed(() => {
  const { state, detail } = data.answer
  const title = state === 'unknown' && detail !== null ? localize(detail) : data.text
  return [
    { ...lookOf(result.value, 'data'), text: data.text, title },
    ...(service.value === null ? [] : [{ ...service.value, title: service.value.text }]),
  ]
})
</script>

<template>
  <div class="status" data-testid="status">
    <p v-for="({ icon, tone, text, title }, i) in answers" :key="i" :class="tone">
      <AnswerIcon :icon="icon" :tone="tone" /><span class="truncate" :title="title">{{ text }}</span>
    </p>
  </div>
</template>

<style scoped>
.status {
  display: flex;
  gap: 28px;
  min-width: 0;
  font-size: 18px;
  font-weight: 600;
}

p {
  display: flex;
  align-items: center;
  gap: 7px;
  min-width: 0;
  margin: 0;
  line-height: 26px;
}

.bad {
  color: var(--violation);
}

@container (width < 940px) {
  .status {
    gap: 14px;
    font-size: 14px;
  }
}

/* Two lines of a fixed height, so that neither answer is cut off and the cluster stays in place. */
@container (width < 780px) {
  .status {
    display: block;
    height: 36px;
  }

  p {
    line-height: 18px;
  }
}
</style>
