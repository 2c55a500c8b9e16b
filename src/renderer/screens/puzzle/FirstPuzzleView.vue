<script setup lang="ts">
import { homePuzzle } from '../../../core/lab/course.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text/text.ts'
import TrialPuzzle from '../../panels/puzzle/TrialPuzzle.vue'
import { useNavigation } from '../../stores/ui/navigation.ts'

/** The first puzzle, which the palette and released links open. */
const navigation = useNavigation()
</script>

<template>
  <TrialPuzzle class="screen" v-bind="homePuzzle">
    <button class="button primary" type="button" @click="navigation.go({ view: 'labs' })">
      {{ t('board.moreInLabs') }}<Icon name="next" />
    </button>
  </TrialPuzzle>
</template>

<style scoped>
.screen {
  height: 100%;
}
</style>
