<script setup lang="ts">
import { useSessionStorage } from '@vueuse/core'
import type { PuzzleView } from '../../../core/lab/puzzle.ts'
import { apiClient } from '../../api/api-client.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import PuzzleScreen, { type PuzzleSource } from '../../panels/puzzle/PuzzleScreen.vue'
import { useNavigation } from '../../stores/ui/navigation.ts'

/** The puzzle that Home offers. It is no part of the student's progress, so only the tab remembers the play. */
const navigation = useNavigation()
const stored = useSessionStorage('firstPuzzle', { moves: [] as string[], predicted: null as number | null })

async function show(moves: readonly string[], predicted: number | null): Promise<PuzzleView> {
  const view = await apiClient().request('labs.tryPuzzle', [...moves], predicted)
  stored.value = { moves: [...moves], predicted }
  return view
}

const source: PuzzleSource = {
  // Another version of the app may have stored moves that are impossible in this one.
  load: () => show(stored.value.moves, stored.value.predicted).catch(() => show([], null)),
  play: (moves) => show(moves, null),
  predict: (move) => show(stored.value.moves, move),
}
</script>

<template>
  <PuzzleScreen class="screen" :source="source">
    <button class="button primary" type="button" @click="navigation.go({ view: 'labs' })">
      {{ t('board.moreInLabs') }}<Icon name="next" />
    </button>
  </PuzzleScreen>
</template>

<style scoped>
.screen {
  height: 100%;
}
</style>
