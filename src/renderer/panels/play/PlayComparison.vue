<script setup lang="ts">
import { computed } from 'vue'
import type { PlayComparison, PlayView } from '../../../core/lab/board/saved-play.ts'
import { commaList } from '../../../core/narrative/name-list.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'
import { moveText, nodesThatDiffer } from '../board/board-text.ts'
import BoardComparison from '../board/BoardComparison.vue'
import PlayEffects from './PlayEffects.vue'
import { ruleNumber } from './rule-numbers.ts'

/** The end of the same moves with every rule, above that with the learner's switches or answer. */
const { view, comparison } = defineProps<{ view: PlayView; comparison: PlayComparison }>()

const protocol = computed(() => protocolInfoOf(view.play.experiment))
const changedTitle = computed(() => {
  if (view.state.answer !== null) return t('play.withAnswer')
  const switched = view.rules.filter(({ id }) => view.state.switched.includes(id))
  const numbers = switched.flatMap(({ id }) => ruleNumber(view.rules, id) ?? [])
  const names = switched.flatMap(({ isExtension, title }) => (isExtension ? localize(title) : []))
  const values = { count: numbers.length, numbers: commaList(numbers), names: commaList(names) }
  if (numbers.length === 0) return t('play.withExtensions', values)
  return t(names.length === 0 ? 'play.withoutRules' : 'play.withBoth', values)
})
const differing = computed(() => nodesThatDiffer(comparison.plain.position, comparison.changed.position))
const sides = computed(() => {
  const { difference, isScripted } = comparison
  const scripted = isScripted ? view.play.ruleOff : undefined
  const sides = [
    { name: 'plain', title: t('play.withEveryRule'), sentence: scripted?.with },
    { name: 'changed', title: changedTitle.value, sentence: scripted?.without },
  ] as const
  return sides.map((side) => {
    const outcome = comparison[side.name]
    const isBroken =
      outcome.violations.length > 0 || outcome.position.facts.some(({ tone }) => tone === 'bad')
    const isPlain = side.name === 'plain'
    const tagged = isPlain ? [] : differing.value
    return {
      ...side,
      ...outcome,
      tone: isBroken ? ('broken' as const) : isPlain ? ('correct' as const) : ('other' as const),
      marked: differing.value,
      tags: new Map(tagged.map((node) => [node, t('board.otherState')])),
      made: difference?.[side.name] ?? null,
    }
  })
})
</script>

<template>
  <BoardComparison v-slot="{ side }" :rules="view.play" :sides="sides">
    <p v-if="side.sentence" class="sentence">{{ side.sentence[currentLanguage] }}</p>
    <template v-else>
      <div v-if="side.made">
        <p class="soft">{{ t('play.firstDifference', { move: moveText(protocol, side.made.move) }) }}</p>
        <PlayEffects :view="view" :moves="[side.made]" />
      </div>
      <p v-if="comparison.difference === null && side.name === 'changed'">
        {{ t(differing.length > 0 || side.tone === 'broken' ? 'play.sameMessages' : 'play.noDifference') }}
      </p>
      <p v-if="side.skippedCount > 0" class="soft">{{ t('play.skipped', { count: side.skippedCount }) }}</p>
    </template>
  </BoardComparison>
</template>

<style scoped>
.sentence {
  font-size: 14px;
}
</style>
