<script setup lang="ts">
/** The button that starts the shown run's cluster as a sandbox. */
import { useI18n } from 'vue-i18n'
import Hint from '../../kit/Hint.vue'
import { useSandbox } from '../use-sandbox.ts'

const { t } = useI18n()
const { canKeepRunning, keepRunning } = useSandbox()
</script>

<template>
  <Hint v-if="canKeepRunning" :text="t('bench.keepRunningHint')">
    <button class="button" type="button" @click="keepRunning">{{ t('bench.keepRunning') }}</button>
  </Hint>
</template>
