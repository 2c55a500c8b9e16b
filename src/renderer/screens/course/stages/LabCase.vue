<script setup lang="ts">
/** A case that is no task, on the larger side of a student's screen. */
import { computed } from 'vue'
import { illustrationOf } from '../../../../core/lab/display/illustration.ts'
import type { LabStep } from '../../../../core/lab/lab.ts'
import { lazyComponent } from '../../../kit/lazy-component.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import CaseView from '../problem/CaseView.vue'

const LabPosition = lazyComponent(() => import('./LabPosition.vue'))

const { lab, step } = defineProps<{ lab: string; step: LabStep }>()
const illustration = computed(() => illustrationOf(step))
</script>

<template>
  <div class="stack">
    <div
      v-if="step.kind === 'story' || illustration.picture"
      class="sheet"
      :class="illustration.position ? 'above' : 'fill'"
      tabindex="0"
      role="group"
      :aria-label="t('parts.case')"
    >
      <CaseView :step="step.kind === 'story' ? step : illustration" :language="currentLanguage" />
    </div>
    <LabPosition
      v-if="illustration.position"
      class="fill"
      is-case
      :lab="lab"
      :step="step"
      :position="illustration.position"
    />
  </div>
</template>

<style scoped>
.sheet {
  --drawing-scale: 1.35;

  padding: 20px max(28px, 50% - 480px);
  overflow: auto;
  outline-offset: -2px;
  font-size: 15px;
}

.sheet :deep(p > .enlarge:only-child),
.sheet :deep(p > .enlarge:only-child img) {
  width: 100%;
  max-height: 70vh;
  object-fit: contain;
  object-position: left;
}

.above {
  flex: none;
  max-height: 35%;
  padding-block: 10px 0;
}
</style>
