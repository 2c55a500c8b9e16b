<script setup lang="ts">
/** Makes the moment at the playhead a figure of the report, or takes it out again. */
import { computed } from 'vue'
import { chosenMomentsMax as max } from '../../../core/report/run-about.ts'
import '../../kit/text/node-words.ts'
import { t } from '../../kit/text/text.ts'
import { isSameMoment, useChosenMoments, useMomentEdits } from '../../stores/run/result/chosen-moments.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'

const { caption } = defineProps<{ caption: string }>()
const workbench = useWorkbench()
const navigation = useNavigation()
const edits = useMomentEdits()
/** A lab's report chooses its own figures. */
const runId = computed(() =>
  navigation.route.view !== 'workbench' || workbench.phase === 'starting' || workbench.phase === 'failed'
    ? null
    : workbench.runId,
)
const moments = useChosenMoments(() => runId.value)
/** The moves of a pause share a time, but not a heading. */
const added = computed(() =>
  moments.value.find(
    (moment) =>
      moment.atUs === workbench.moment.atUs &&
      (isSameMoment(moment, workbench.moment) || moment.caption === caption),
  ),
)

function toggle(): void {
  const [old, moment] = [added.value, { ...workbench.moment, caption }]
  edits.edit(runId.value!, (before) => {
    const others = before.filter((other) => !isSameMoment(other, old ?? moment))
    if (old !== undefined) return others
    if (others.length >= max) throw new Error(t('heading.reportFull', { max }))
    return [...others, moment]
  })
}
</script>

<template>
  <button
    v-if="runId !== null"
    class="button quiet add"
    type="button"
    data-testid="add-to-report"
    data-no-picture
    @click="toggle"
  >
    {{ t(added ? 'heading.inReport' : 'heading.addToReport') }}
    <span
      v-if="moments.length > 0"
      class="soft"
      :title="t('heading.reportCount', { count: moments.length, max })"
      >{{ moments.length }}/{{ max }}</span
    >
  </button>
</template>

<style scoped>
.add {
  float: right;
  min-height: 24px;
  padding: 0 6px;
  font-size: calc(12 * var(--px));
  color: var(--accent);
}
</style>
