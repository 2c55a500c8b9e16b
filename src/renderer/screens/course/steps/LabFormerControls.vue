<script setup lang="ts">
/** Maps the controls of release 0.9.0 that a begun or a teacher's lab names to those of the Experiment tab. */
import { computed } from 'vue'
import type { LabStep } from '../../../../core/lab/lab.ts'
import Prose from '../../../kit/prose/Prose.vue'
import { t } from '../../../kit/text/text.ts'
import LabSection from './LabSection.vue'

const { step } = defineProps<{ step: LabStep }>()
/** As a verb, "compare" or "set up" is neither bold nor a tab. */
const formerName = /\*\*(?:Vary|Compare|Set up)\*\*|\b(?:Compare|Set up) tab\b|\btab (?:Compare|Set up)\b/
const isNamed = computed(() => formerName.test(JSON.stringify(step)))
</script>

<template>
  <LabSection v-if="isNamed" class="small">
    <Prose :text="t('labs.formerControls')" />
  </LabSection>
</template>
