<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { decisionOf } from '../../../core/report/turning-point.ts'
import { secondsText } from '../../kit/time-text.ts'
import { useRuns } from '../../runs/runs.ts'
import { useSpeech } from '../../shell/use-speech.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useStory } from '../story/story.ts'
import { useTurningPointStore } from './turning-point.ts'
import { useCanBranch, useWhatIf } from './use-what-if.ts'
import { usePlayhead } from '../timeline/use-playhead.ts'
import { useRunStudies } from './use-run-studies.ts'
import { whatIfs } from './what-ifs.ts'
import Icon from '../../kit/Icon.vue'
import ExplorePanel from './ExplorePanel.vue'

/** Follow-ups for a finished run: without its injected bug, shrunk, or with other faults. */
const { t } = useI18n()
const workbench = useWorkbench()
const story = useStory()
const takeOtherCourse = useWhatIf()
const odds = useTurningPointStore()
const { isSimulated, shrink, findPointOfNoReturn, explore } = useRunStudies()
const runs = useRuns()
const goTo = usePlayhead()
const { say, sayAll } = useSpeech()

const isExternal = computed(() => workbench.protocol?.external !== undefined)
const canBranch = useCanBranch()
const hasMutant = computed(
  () => canBranch.value && workbench.experiment.mutant !== null && (story.narrated?.broken.length ?? 0) > 0,
)
const canShrink = computed(() => canBranch.value && (story.narrated?.broken.length ?? 0) > 0)
const canExplore = computed(() => canBranch.value && isSimulated.value)
const hintOf = (key: string): string => t(runs.work === null ? key : 'runs.busy')
const isAtEnd = computed(() => workbench.nowUs >= workbench.endUs)
const ifs = computed(() =>
  canBranch.value && !hasMutant.value && workbench.protocol !== null && story.narrated !== null
    ? whatIfs(workbench.experiment, workbench.protocol, story.narrated.trouble)
    : [],
)

/** The point of no return; null until it is requested. */
const decision = computed(() =>
  odds.known !== null && odds.known.runId === workbench.runId
    ? decisionOf(odds.known, workbench.explain)
    : null,
)

/** The result appears below the buttons, often out of view. */
const decisionPart = ref<HTMLElement | null>(null)
watch(decisionPart, (part) => part?.scrollIntoView({ block: 'nearest' }))
</script>

<template>
  <div>
    <div v-if="canBranch" class="acts">
      <button
        v-if="hasMutant"
        class="button primary"
        type="button"
        @click="takeOtherCourse(0, { mutant: null })"
      >
        <Icon name="fork" />{{ t('story.withoutBug') }}
      </button>
      <button
        v-if="canShrink"
        class="button"
        type="button"
        :disabled="runs.work !== null"
        :title="hintOf('story.shrinkHint')"
        @click="shrink"
      >
        <Icon name="target" />{{ t('story.shrink') }}
      </button>
      <button
        v-if="canShrink && canExplore && decision === null"
        class="button"
        type="button"
        :disabled="runs.work !== null"
        :title="hintOf('story.decidedHint')"
        @click="findPointOfNoReturn"
      >
        <Icon name="wait" />{{ t('story.decided') }}
      </button>
      <button
        v-if="canExplore"
        class="button"
        type="button"
        :disabled="runs.work !== null || isAtEnd"
        :title="hintOf(isAtEnd ? 'story.aheadOfEnd' : 'story.aheadHint')"
        @click="explore"
      >
        <Icon name="eye" />{{ t('story.ahead') }}
      </button>
      <button
        v-else
        class="button"
        type="button"
        :disabled="runs.work !== null"
        :title="hintOf('story.rerunHint')"
        @click="takeOtherCourse(0, {})"
      >
        <Icon name="run" />{{ t('story.rerun') }}
      </button>
    </div>
    <p v-if="canBranch && !isSimulated" class="said small soft">
      {{ t(canShrink ? 'story.needsSimulator' : 'story.exploreNeedsSimulator') }}
    </p>
    <p v-if="isExternal" class="said small soft">{{ t('bench.whyNoBranch') }}</p>
    <ExplorePanel />
    <section v-if="decision !== null" ref="decisionPart">
      <h3 class="part">{{ t('story.decidedTitle') }}</h3>
      <p v-if="decision.why !== null" class="said">{{ say(decision.why) }}</p>
      <ul>
        <li v-for="{ atUs, event, meaning } in decision.turns" :key="meaning.key">
          <button class="press-line" type="button" @click="goTo(atUs)">
            <span class="mono soft at">{{ secondsText(atUs) }}</span>
            <span>
              {{ sayAll(event) }}
              <span class="soft">{{ say(meaning) }}</span>
            </span>
          </button>
        </li>
      </ul>
    </section>
    <section v-if="ifs.length > 0">
      <h3 class="part">{{ t('story.andIf') }}</h3>
      <ul>
        <li v-for="{ question, nodes, atUs, change } in ifs" :key="question">
          <button class="press-line if" type="button" @click="takeOtherCourse(atUs, change)">
            <Icon name="fork" />
            <span>{{
              t(`story.if-${question}`, { nodes: nodes === 'leader' ? t('story.leader') : nodes })
            }}</span>
            <Icon name="next" />
          </button>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.acts {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  padding: 8px 16px;
}

.part {
  padding: 12px 16px 4px;
  margin-top: 12px;
  border-top: 1px solid var(--line);
  font-weight: 600;
}

.if {
  align-items: center;
}

.if span {
  flex: 1;
}

.if .icon:first-child {
  color: var(--accent);
}

.at {
  flex: none;
  width: 44px;
  font-size: var(--size-small);
}

.said {
  padding: 4px 16px;
}
</style>
