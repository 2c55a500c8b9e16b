<script setup lang="ts">
/** Stands in for a part of the page that is not there yet, so that it does not look empty. */
import { t } from './text/text.ts'

// It is given the props of the component that it stands in for.
defineOptions({ inheritAttrs: false })
</script>

<template>
  <p class="empty" :class="$attrs['class']" role="status">{{ t('app.loading') }}</p>
</template>
