<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import type { Lab } from '../../../core/lab/lab.ts'
import { t } from '../../kit/text/text.ts'
import LabSubmitForm from './steps/LabSubmitForm.vue'
import './steps/messages.ts'

/** Offers the lab report and the submission at any step. */
defineProps<{ lab: Lab }>()
</script>

<template>
  <PopoverRoot>
    <PopoverTrigger class="button quiet small" data-testid="lab-report">{{
      t('labReport.name')
    }}</PopoverTrigger>
    <PopoverPortal>
      <PopoverContent align="start" :side-offset="4" :collision-padding="8" as-child>
        <div class="export"><LabSubmitForm :lab="lab" /></div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.export {
  z-index: 20;
  width: 414px;
  max-width: calc(100vw - 16px);
  padding: 0 16px 8px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  background: var(--panel);
}
</style>
