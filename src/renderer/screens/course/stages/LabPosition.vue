<script setup lang="ts">
import { computed } from 'vue'
import type { LabPosition } from '../../../../core/lab/illustration.ts'
import type { LabStep } from '../../../../core/lab/lab.ts'
import { startOfPlay } from '../../../../core/lab/saved-play.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { addressColour } from '../../../panels/board/address-colour.ts'
import BoardTerms from '../../../panels/board/BoardTerms.vue'
import ClusterBoard from '../../../panels/board/ClusterBoard.vue'
import { labReference, useLabs } from '../../../stores/library/labs.ts'
import { useQuery } from '../../../stores/host/use-query.ts'
import ReadFailure from '../../../kit/ReadFailure.vue'

/** The position that a text or a question is about. After the right answer, the node decides and gives its reason. */
const { lab, step, position } = defineProps<{ lab: string; step: LabStep; position: LabPosition }>()
const labs = useLabs()

const isPassed = computed(() => labs.progress.passed.includes(step.id))
const isDecided = computed(() => position.decision !== undefined && isPassed.value)
const { data: view, error } = useQuery(
  'labs.viewPlay',
  () => [labReference(lab), step.id, { ...startOfPlay, step: Number(isDecided.value) }],
  { subject: () => [lab, step.id] },
)
/** The facts above the board could give an answer away. */
const showsFacts = computed(() => step.kind !== 'prediction' && (step.kind !== 'question' || isPassed.value))
const reasons = computed(() => view.value?.latest.flatMap((made) => made.reasons) ?? [])
const you = computed(() => {
  const next = view.value?.next
  if (!next) return null
  return 'message' in next ? next.message.to : 'node' in next ? next.node : null
})
</script>

<template>
  <ReadFailure v-if="error" :error="error" />
  <div v-else-if="view" class="stack" data-testid="position" :data-decided="view.state.step > 0">
    <ClusterBoard
      class="fill"
      :rules="view.play"
      :position="showsFacts ? view.position : { ...view.position, facts: [] }"
      :legal-moves="[]"
      :latest="view.latest"
      :cue="view.next"
      :you="you"
    />
    <div class="below" role="status">
      <p
        v-for="({ node, text }, i) in reasons"
        :key="i"
        class="reason"
        :style="{ '--own': addressColour(node) }"
      >
        <strong class="mono">{{ node }}:</strong> {{ localize(text) }}
      </p>
      <p v-if="reasons.length === 0" class="soft">
        {{ t(position.decision === undefined ? 'labs.positionAbout' : 'labs.decisionAbout') }}
      </p>
    </div>
    <BoardTerms
      class="below"
      :rules="view.play"
      :position="view.position"
      :legal-moves="[]"
      :latest="view.latest"
      :place="`${lab} ${step.id}`"
    />
  </div>
</template>

<style scoped>
.below {
  padding: 6px 20px;
  border-top: 1px solid var(--line);
}

/* The board needs the height more than the terms do. */
.below.terms {
  max-height: 24vh;
}

.reason {
  margin: 2px 0;
  padding-left: 8px;
  border-left: 3px solid var(--own);
}
</style>
