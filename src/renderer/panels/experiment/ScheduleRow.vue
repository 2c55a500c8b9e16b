<script setup lang="ts">
import { computed } from 'vue'
import { t } from '../../kit/text/text.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useFieldState } from './use-field-state.ts'

/** A row of the schedule: its content, a Remove button, and the problem at its `path` in the experiment. */
const { path, name, isOpen } = defineProps<{ path: string; name: string; isOpen?: boolean }>()
const emit = defineEmits<{ remove: [] }>()
const editor = useEditor()
const { error } = useFieldState(() => path)
const hasRejected = computed(() => Object.keys(editor.rejected).some((item) => item.startsWith(`${path}.`)))
const problem = computed(() => error.value || (hasRejected.value ? t('schedule.invalidValue') : ''))
</script>

<template>
  <li class="scheduled" :class="{ invalid: problem !== '', open: isOpen }" :data-path="path">
    <div class="head">
      <slot />
      <button
        v-if="editor.lock === null"
        class="button quiet narrow"
        type="button"
        :aria-label="t('schedule.remove', { what: name })"
        :title="t('schedule.remove', { what: name })"
        @click="emit('remove')"
      >
        {{ t('site.remove') }}
      </button>
    </div>
    <!-- An open row marks the field instead. -->
    <p v-if="problem && !isOpen" class="wrong">{{ problem }}</p>
    <slot name="below" />
  </li>
</template>

<style scoped>
.head {
  display: flex;
  align-items: flex-start;
  justify-content: space-between;
  padding-right: 6px;
}

.open {
  padding-bottom: 6px;
  border-block: 1px solid var(--line);
}

.invalid {
  box-shadow: inset 3px 0 0 var(--violation);
}

.wrong {
  margin: 0;
  padding: 0 12px 4px;
  overflow-wrap: anywhere;
}
</style>
