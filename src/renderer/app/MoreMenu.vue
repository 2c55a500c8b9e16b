<script setup lang="ts">
import { computed } from 'vue'
import { withSystemKeys } from '../kit/shortcuts.ts'
import ActionMenu, { type MenuAction } from '../kit/ActionMenu.vue'
import { t } from '../kit/text.ts'
import { useNavigation } from '../stores/ui/navigation.ts'
import { namedScreens } from './navigation/screens.ts'
import { useLinks } from './navigation/use-links.ts'

/** The title bar's menu: a link to the current view, the command palette, and the screens that have no destination. */
const { help } = defineProps<{
  /** The page of the manual for this screen, if the bar has no room for its button. */
  help: string | undefined
}>()
const navigation = useNavigation()
const { canCopy, copy } = useLinks()

const actions = computed((): MenuAction[] => [
  ...(canCopy.value ? [{ label: t('link.copy'), run: copy }] : []),
  ...(help === undefined
    ? []
    : [{ label: t('manual.help'), run: () => navigation.go({ view: 'manual', id: help }) }]),
  { label: withSystemKeys(t('app.palette')), run: () => (navigation.paletteIsOpen = true) },
  ...namedScreens
    .filter(({ bar }) => bar === 'menu')
    .map(({ title, route }) => ({ label: t(title), run: () => navigation.go(route) })),
])
</script>

<template>
  <ActionMenu :label="t('app.more')" icon="more" :actions="actions" />
</template>
