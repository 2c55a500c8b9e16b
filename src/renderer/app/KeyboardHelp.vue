<script setup lang="ts">
import {
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { t } from '../kit/text/text.ts'
import { useNavigation } from '../stores/ui/navigation.ts'
import ShortcutTable from '../panels/controls/ShortcutTable.vue'

const navigation = useNavigation()
</script>

<template>
  <DialogRoot v-model:open="navigation.helpIsOpen">
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent class="dialog body">
        <DialogTitle>{{ t('keys.title') }}</DialogTitle>
        <DialogDescription class="soft">{{ t('keys.about') }}</DialogDescription>
        <ShortcutTable />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.body {
  padding: 16px 20px;
}
</style>
