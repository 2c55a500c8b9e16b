<script setup lang="ts">
import { onBeforeUnmount } from 'vue'
import type { Lab } from '../../../core/lab/lab.ts'
import Icon from '../../kit/Icon.vue'
import { currentLanguage, t } from '../../kit/text.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import LabReportButton from './LabReportButton.vue'
import StepMark from './StepMark.vue'
import { stepState } from './step-state.ts'

/** A lab's steps in one row, above a board. The board needs the whole screen, and takes the place of the run. */
defineProps<{ lab: Lab; caption: string }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()
const navigation = useNavigation()

navigation.isRunHidden = true
onBeforeUnmount(() => (navigation.isRunHidden = false))
</script>

<template>
  <nav class="bar" :aria-label="t('board.steps')">
    <button class="button quiet small" type="button" @click="navigation.go({ view: 'labs' })">
      <Icon name="back" />{{ t('labs.back') }}
    </button>
    <strong class="truncate">{{ lab.title[currentLanguage] }}</strong>
    <span class="kind soft truncate">{{ caption }}</span>
    <slot />
    <LabReportButton :lab="lab" />
    <button
      v-for="({ id, kind }, i) in lab.steps"
      :key="id"
      class="step"
      type="button"
      :data-step="kind"
      :title="t('board.step', { number: i + 1, kind: t(`step.${kind}`) })"
      :aria-label="t('board.step', { number: i + 1, kind: t(`step.${kind}`) })"
      :aria-current="i === index ? 'step' : undefined"
      @click="index = i"
    >
      <StepMark :number="i + 1" :state="stepState(lab, i, index, labs.progress)" />
    </button>
  </nav>
</template>

<style scoped>
.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  height: 36px;
  padding: 0 16px 0 8px;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
}

.kind {
  flex: 1;
  margin-left: 10px;
}

.step {
  display: flex;
  padding: 1px;
  border: 0;
  background: none;
}
</style>
