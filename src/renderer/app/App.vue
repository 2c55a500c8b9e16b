<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { ConfigProvider, TooltipProvider } from 'reka-ui'
import { defineAsyncComponent, computed, onBeforeUnmount, ref, watch } from 'vue'
import { currentLanguage, localize, t } from '../kit/text/text.ts'
import CommandPalette from './CommandPalette.vue'
import DesktopShell from './desktop/DesktopShell.vue'
import FileDrop from './files/FileDrop.vue'
import KeyboardHelp from './KeyboardHelp.vue'
import LostHost from './LostHost.vue'
import NoticeList from './NoticeList.vue'
import TitleBar from './TitleBar.vue'
import ReadFailure from '../kit/ReadFailure.vue'
import { useOfferedCopy } from '../stores/library/offered-copy.ts'
import AddToLabDialog from '../panels/labs/AddToLabDialog.vue'
import SolvingBar from '../panels/labs/SolvingBar.vue'
import { useReports } from '../stores/actions/use-reports.ts'
import { useConnection } from '../stores/host/connection.ts'
import { useFailedReads } from '../stores/host/failed-reads.ts'
import type { StorageProblem } from '../../contract/streams.ts'
import { apiClient } from '../api/api-client.ts'
import { parseLink } from './navigation/link.ts'
import { useAddress } from './navigation/use-address.ts'
import { useCompositionEscape } from './use-composition-escape.ts'
import { useKeptFocus } from '../kit/use-kept-focus.ts'
import { useFileNotices } from './use-file-notices.ts'
import { useRunNotices } from './use-run-notices.ts'
import { usePlayback } from './use-playback.ts'
import { useShortcuts } from './navigation/use-shortcuts.ts'
import { useTheme } from './use-theme.ts'
import { useDraftStorage } from '../stores/experiment/use-draft-storage.ts'
import { useNavigation } from '../stores/ui/navigation.ts'
import { useNotices } from '../stores/ui/notices.ts'
import { usePresets } from '../stores/library/presets.ts'
import { useRuns } from '../stores/library/runs.ts'
import { useSession } from '../stores/run/session/session.ts'
import { useSettings } from '../stores/ui/settings.ts'
import { loadReportEditor, loadWorkbench, screens } from './navigation/screens.ts'
import { useQuery } from '../stores/host/use-query.ts'

const TeacherCopyDialog = defineAsyncComponent(() => import('../panels/labs/TeacherCopyDialog.vue'))
const offeredCopy = useOfferedCopy()
const settings = useSettings()
const draftStorage = useDraftStorage()
const session = useSession()
const navigation = useNavigation()
const notices = useNotices()
const connection = useConnection()
const failedReads = useFailedReads()
const presets = usePresets()
const runs = useRuns()
const isReady = ref(false)
const screen = computed(() => {
  const { view, ...parameters } = navigation.route
  const { component, hasProps } = screens[view]
  const props: { readonly [name: string]: string } = hasProps ? parameters : {}
  // Another id is another page, with its own state.
  return { component, props, key: `${view} ${props.id ?? ''}` }
})

const address = useAddress()
const showFileNotices = useFileNotices(draftStorage.restore)
useTheme()
useCompositionEscape()
useKeptFocus()
useShortcuts()
usePlayback()
useRunNotices()
watch(currentLanguage, (language) => (document.documentElement.lang = language))

useEventListener(window, 'focus', () => void settings.refresh().catch(() => undefined))

// Most users open the workbench next. It is preloaded at their first input, so that the first screen does not wait for it.
useEventListener(
  ['pointermove', 'pointerdown', 'keydown'],
  () => void loadWorkbench().catch(() => undefined),
  {
    once: true,
  },
)

// The editor loads while the host makes the report.
useReports().$onAction(({ name }) => name === 'openOn' && void loadReportEditor().catch(() => undefined))

const unsubscribers = [
  runs.listen(),
  connection.listen(),
  apiClient().listen('fileProblem', (problem) => notices.showError(localize(problem))),
]

// Only a lab needs a run that has ended, for its submission.
const wantsEnded = parseLink(location.hash)?.page?.view === 'lab'
const load = (): Promise<unknown> =>
  Promise.all([settings.load(), presets.load(), session.load({ wantsEnded }), draftStorage.restore()])

useQuery(load, () => [], {
  onData() {
    const warn = (problem: StorageProblem): void => notices.notify(t(`storage.${problem}`))
    unsubscribers.push(session.listen(), apiClient().listen('storage', warn))
    // The run's last frame may have gone by while nothing listened.
    if (session.isActive) void notices.attempt(session.load)
    address.start()
    isReady.value = true
    void notices.attempt(showFileNotices)
  },
})
onBeforeUnmount(() => unsubscribers.forEach((unsubscribe) => unsubscribe()))
</script>

<template>
  <!-- Menus and tooltips open inside the main landmark, so that a screen reader's landmarks cover them. -->
  <ConfigProvider teleport-to="#overlays">
    <TooltipProvider :delay-duration="400" :skip-delay-duration="200">
      <div class="app stack">
        <TitleBar v-if="navigation.route.view !== 'slides'" />
        <LostHost />
        <SolvingBar v-if="navigation.route.view !== 'slides'" />
        <ReadFailure :error="failedReads.unplaced" />
        <main class="fill" :aria-label="t('app.main')">
          <component :is="screen.component" v-if="isReady" :key="screen.key" v-bind="screen.props" />
          <div id="overlays" />
        </main>
        <DesktopShell v-if="isReady && settings.isDesktopApp" @action="address.settle" />
        <FileDrop v-if="isReady" />
        <AddToLabDialog />
        <TeacherCopyDialog v-if="offeredCopy.copy" />
        <NoticeList />
        <CommandPalette />
        <KeyboardHelp />
      </div>
    </TooltipProvider>
  </ConfigProvider>
</template>
