<script setup lang="ts">
import { computed } from 'vue'
import { withSystemKeys } from '../kit/shortcuts.ts'
import ActionMenu, { type MenuAction } from '../kit/ActionMenu.vue'
import { t } from '../kit/text/text.ts'
import { useDebugActions } from '../stores/actions/use-debug-actions.ts'
import { useStartActions } from '../stores/actions/use-start-actions.ts'
import { useOnCall } from '../stores/run/on-call.ts'
import { useReplay } from '../stores/run/replay.ts'
import { useSelection } from '../stores/run/selection.ts'
import { useStageView } from '../stores/run/stage-views.ts'
import { useWorkbench } from '../stores/run/workbench.ts'
import { useNavigation } from '../stores/ui/navigation.ts'
import { useNotices } from '../stores/ui/notices.ts'
import { namedScreens } from './navigation/screens.ts'
import { useLinks } from './navigation/use-links.ts'

/** The title bar's menu: a saved run's rarer actions, a link to the view, the command palette, and the screens that have no destination. */
const { help } = defineProps<{
  /** The page of the manual for this screen, if the bar has no room for its button. */
  help: string | undefined
}>()
const navigation = useNavigation()
const { canCopy, copy } = useLinks()
const workbench = useWorkbench()
const replay = useReplay()
const stage = useStageView()
const selection = useSelection()
const onCall = useOnCall()
const notices = useNotices()
const debugActions = useDebugActions()
const { anew, onward } = useStartActions()

const savedRunActions = (): MenuAction[] => [
  ...(onward.value ? [anew.value] : []),
  ...debugActions.value
    .filter(({ id, disabledReason }) => id === 'rerun' && disabledReason === null)
    .map(({ label, description = '', run }) => ({ label, description, run: () => notices.attempt(run) })),
  ...(replay.isPreview ? [{ label: t('bench.keep'), run: () => notices.attempt(replay.keep) }] : []),
  ...(stage.showsRun ? [{ label: t('bench.notes'), run: () => selection.togglePanel('notes') }] : []),
]

const actions = computed((): MenuAction[] => [
  ...(navigation.runAccess === 'full' && workbench.isSaved && !onCall.isShown ? savedRunActions() : []),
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
