<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text/text.ts'
import DebugMenuItems from './DebugMenuItems.vue'

const { label = undefined } = defineProps<{ label?: string }>()
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="button"
      ><Icon name="fork" />{{ label ?? t('bench.debug') }}</DropdownMenuTrigger
    >
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        side="top"
        align="end"
        :side-offset="4"
        :collision-padding="8"
        style="
          max-width: 440px;
          max-height: var(--reka-dropdown-menu-content-available-height);
          overflow: auto;
        "
      >
        <DebugMenuItems />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
