import { useEventListener, useTimeoutFn } from '@vueuse/core'
import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import { formatLinkHash } from './link.ts'
import { useLinks } from './use-links.ts'
import { useRestoreAddress, type Arrival } from './use-restore-address.ts'

/** Browsers rate-limit history updates, and the playhead moves with every frame. */
const updateIntervalMs = 300
/** The state of the history entries that the app wrote. An entry without it is a link that the user followed. */
const ownState = 'faultline'
const mouseSteps: { readonly [button: number]: number } = { 3: -1, 4: 1 }

/**
 * Keeps the screen, the run and the playhead in the URL and in the browser's history, so that Back, Forward, reload and
 * bookmarks restore them. `start` shows the address that the page was loaded with; nothing is written before.
 * `settle` reports an action of the user outside the page, such as opening a file from the menu.
 */
export function useAddress(): { readonly start: () => Promise<void>; readonly settle: () => void } {
  const navigation = useNavigation()
  const notices = useNotices()
  const settings = useSettings()
  const restoreAddress = useRestoreAddress()
  const { currentLink } = useLinks()
  const experiment = useEncodedExperiment(() => currentLink.value.run !== undefined)
  const hash = computed(() => formatLinkHash({ ...currentLink.value, x: experiment.value }))
  /** The part of the address that makes a history entry of its own. */
  const place = computed(() => {
    const { page = null } = currentLink.value
    return formatLinkHash({
      ...currentLink.value,
      page: page && { view: page.view, id: page.id },
      atUs: null,
      print: null,
      tab: null,
    })
  })

  let entry = { place: '', hash: '' }
  let isRestoring = true
  /**
   * Whether the user has acted since the entry was made. One action can pass through several places, as when a run is
   * closed and another is loaded, and must still be undone by one Back.
   */
  let isEntrySettled = false

  const urlOf = (): string => location.pathname + entry.hash
  const write = (): void => history.replaceState(ownState, '', urlOf())
  const delayedWrite = useTimeoutFn(write, updateIntervalMs, { immediate: false })

  function flush(): void {
    if (delayedWrite.isPending.value) write()
    delayedWrite.stop()
  }

  function record(): void {
    if (isRestoring) return
    const isMoved = place.value !== entry.place
    if (isMoved) flush()
    entry = { place: place.value, hash: hash.value }
    // The address is all that keeps the moves of a play.
    if (!isMoved && currentLink.value.page) return write()
    if (!isMoved) return delayedWrite.isPending.value ? undefined : delayedWrite.start()
    if (isEntrySettled) history.pushState(ownState, '', urlOf())
    else write()
    isEntrySettled = false
  }

  const restoreLatest = latestOnly(async (arrival: Arrival) => {
    await notices.attempt(() => restoreAddress(arrival))
  })

  async function restore(isPageLoad: boolean): Promise<void> {
    isRestoring = true
    delayedWrite.stop()
    await restoreLatest({ hash: location.hash, isOwn: history.state === ownState, isPageLoad })
    isRestoring = isEntrySettled = false
    entry = { place: place.value, hash: hash.value }
    write()
  }

  async function start(): Promise<void> {
    // The user may have navigated elsewhere before the host replied.
    if (navigation.route.view === 'start') return restore(true)
    isRestoring = false
    record()
  }

  watch(hash, record, { flush: 'post' })
  // Also fires for a link that is clicked in the page or typed into the address bar.
  useEventListener(window, 'popstate', () => void restore(false))
  useEventListener(window, 'beforeunload', flush)
  const settle = (): void => void (isEntrySettled = true)
  useEventListener(window, ['click', 'keydown', 'change', 'drop'], settle, { capture: true })
  // Electron does not give the mouse's side buttons their meaning on every system.
  useEventListener(window, 'mouseup', (event) => {
    const step = mouseSteps[event.button]
    if (step === undefined || !settings.isDesktopApp) return
    event.preventDefault()
    history.go(step)
  })
  return { start, settle }
}

/** The experiment of a simulated run as a link holds it, so that the address also works on another machine. */
function useEncodedExperiment(isRunShown: () => boolean): ComputedRef<string | null> {
  const workbench = useWorkbench()
  const experiment = computed(() =>
    isRunShown() && driverCapabilities[workbench.experiment.driver].isDeterministic
      ? JSON.stringify(workbench.wholeExperiment)
      : null,
  )
  const latest = shallowRef<{ readonly text: string; readonly encoded: string | null } | null>(null)
  watch(experiment, async (text) => {
    if (text === null) return
    // An experiment that is too long for a URL is left out, so the link works only with this library.
    const encoded = await apiClient()
      .request('experiments.link', JSON.parse(text))
      .catch(() => null)
    if (experiment.value === text) latest.value = { text, encoded }
  })
  return computed(() => (latest.value?.text === experiment.value ? latest.value.encoded : null))
}
