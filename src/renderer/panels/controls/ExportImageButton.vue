<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text/text.ts'
import ExportImageItems from './ExportImageItems.vue'

/** Saves the element `of` as an image, as it is displayed. `name` is the file name without its extension. */
defineProps<{ of: HTMLElement | null; name: string }>()
</script>

<template>
  <span data-no-picture
    ><DropdownMenuRoot :modal="false">
      <DropdownMenuTrigger
        class="button quiet narrow"
        :aria-label="t('app.takePicture')"
        :title="t('app.takePicture')"
        @click.stop
      >
        <Icon name="save" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent class="menu" align="end" :side-offset="4">
          <ExportImageItems :of="of" :name="name" />
        </DropdownMenuContent>
      </DropdownMenuPortal> </DropdownMenuRoot
  ></span>
</template>
