<script setup lang="ts">
import { PopoverClose, PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { t } from '../../kit/text/text.ts'

/** Asks for confirmation before a lab's progress is cleared. */
const emit = defineEmits<{ confirmed: [] }>()
</script>

<template>
  <PopoverRoot>
    <PopoverTrigger class="button quiet small">{{ t('labs.reset') }}</PopoverTrigger>
    <PopoverPortal>
      <PopoverContent align="end" :side-offset="4" as-child>
        <div class="confirmation">
          <p>{{ t('labs.resetAbout') }}</p>
          <p class="choices">
            <PopoverClose class="button" :aria-label="t('labs.resetCancel')">
              {{ t('labs.resetCancel') }}
            </PopoverClose>
            <PopoverClose
              class="button primary"
              :aria-label="t('labs.resetConfirm')"
              @click="emit('confirmed')"
            >
              {{ t('labs.resetConfirm') }}
            </PopoverClose>
          </p>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.confirmation {
  z-index: 20;
  width: 320px;
  padding: 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  background: var(--panel);
}

.choices {
  display: flex;
  justify-content: flex-end;
  gap: 8px;
  margin-top: 12px;
}
</style>
