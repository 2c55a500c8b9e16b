<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { textFor } from '../../../core/text/catalogue-text.ts'
import Icon from '../../kit/Icon.vue'
import { secondsText } from '../../kit/text/time-text.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { exploreDepthMax, useExplore } from '../../stores/run/result/explore.ts'
import { useWhatIf } from '../../stores/actions/use-what-if.ts'

/** The result of a state-space exploration: the steps to a violation, and the branch that reproduces it. */
const workbench = useWorkbench()
const exploration = useExplore()
const createBranch = useWhatIf()

/** Scrolled into view, because the result appears below the visible area. */
const section = ref<HTMLElement | null>(null)
watch(section, (element) => element?.scrollIntoView({ block: 'start' }))

const result = computed(() => (exploration.latest?.runId === workbench.runId ? exploration.latest : null))
const violation = computed(() => result.value?.result.violation ?? null)
const resultText = computed(() => {
  if (result.value === null) return ''
  const { states, depth, isWhole } = result.value.result
  if (violation.value !== null) return localize(violation.value.sentence)
  return localize(
    textFor(`explore.${isWhole ? 'nothing' : 'bound'}`, { steps: exploreDepthMax, states, depth }),
  )
})
</script>

<template>
  <section v-if="result !== null" :key="result.atUs" ref="section" data-testid="exploration">
    <h3 class="panel-heading">{{ t('story.aheadFrom', { time: secondsText(result.atUs) }) }}</h3>
    <p class="said" role="status">{{ resultText }}</p>
    <template v-if="violation !== null">
      <ol class="steps">
        <li v-for="({ event, then }, i) in violation.steps" :key="i">
          <span class="mono soft number">{{ i + 1 }}</span>
          <span>
            {{ localize(event) }}
            <span v-for="(consequence, j) in then" :key="j" class="soft then">{{
              localize(consequence)
            }}</span>
          </span>
        </li>
      </ol>
      <div v-if="violation.change !== null" class="acts">
        <button class="button" type="button" @click="createBranch(result.atUs, violation.change)">
          <Icon name="fork" />{{ t('story.takeWay') }}
        </button>
      </div>
    </template>
  </section>
</template>

<style scoped>
.said {
  padding: 4px 16px;
}

.steps li {
  display: flex;
  gap: 8px;
  padding: 4px 16px;
}

.number {
  flex: none;
  width: 20px;
  font-size: var(--size-small);
  text-align: right;
}

.then {
  display: block;
}

.acts {
  padding: 8px 16px;
}
</style>
