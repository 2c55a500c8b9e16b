<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCheckTitle } from './use-check-title.ts'
import { verdictState } from './verdict-state.ts'
import { useBench } from '../workbench/bench.ts'
import { useSelection } from '../workbench/selection.ts'
import Icon from './Icon.vue'

const { t } = useI18n()
const checkTitle = useCheckTitle()
const bench = useBench()
const selection = useSelection()

const state = computed(() => verdictState(bench.verdicts, bench.phase))
const icon = computed(
  () =>
    ({
      waiting: 'wait',
      ok: 'check',
      illegal: 'cross',
      unpromised: 'cross',
      unknown: 'question',
    }) as const,
)
/** More letters than these are set smaller in a narrow window, so that two lines hold them. */
const longLetters = 28
/** What was checked, too, for whoever points at it: a first look at a broken promise needs no term. */
const whole = computed(() => {
  const { tone, check, isFinal } = state.value
  const name = check === null ? '' : checkTitle(check, bench.protocol)
  if (tone === 'waiting') return t('verdict.checking')
  if (tone === 'illegal') return t('verdict.violated', { check: name })
  if (tone === 'unpromised') return t('verdict.unpromised', { check: name })
  if (tone === 'unknown') return t('verdict.unknown', { check: name })
  return t(isFinal ? 'verdict.holds' : 'verdict.holdsSoFar', { check: name })
})
const text = computed(() => (state.value.tone === 'illegal' ? t('verdict.broken') : whole.value))
</script>

<template>
  <button
    v-if="bench.mode !== 'empty'"
    class="chip"
    :class="state.tone"
    type="button"
    data-testid="verdict"
    :data-answer="state.tone"
    :data-final="state.isFinal"
    :aria-expanded="selection.storyIsOpen"
    :title="`${whole} · ${t('verdict.open')}`"
    @click="selection.storyIsOpen = true"
  >
    <Icon :name="icon[state.tone]" />
    <span class="text" :class="{ long: text.length > longLetters }">{{ text }}</span>
  </button>
</template>

<style scoped>
.chip {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-height: 28px;
  max-height: 36px;
  padding: 0 10px;
  border: 1px solid currentcolor;
  border-radius: 14px;
  background: transparent;
  font-weight: 600;
  line-height: 15px;
  text-align: left;
}

.chip:hover {
  background: var(--hover);
}

/* A rule may be a whole sentence: it takes a second line before it is cut. */
.text {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

@media (width < 1500px) {
  .text.long {
    font-size: var(--size-small);
    line-height: 14px;
  }
}

.chip.waiting {
  color: var(--text-soft);
}

.chip.ok {
  color: var(--ok);
}

.chip.unpromised {
  border-style: dashed;
  color: var(--text-soft);
}

.chip.illegal {
  background: var(--violation-ground);
  color: var(--violation);
}

.chip.unknown {
  color: var(--unknown);
}
</style>
