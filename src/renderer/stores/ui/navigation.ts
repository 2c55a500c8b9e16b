import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { useNotices } from './notices.ts'
import { usePlace, type ScreenRoute, type StageView } from './place.ts'

/**
 * The access to the current run that a screen gives the user. `full`: anything, including choosing the experiment.
 * `guided`: run it and inject faults, while the screen chooses the experiment.
 */
export type RunAccess = 'full' | 'guided' | 'none'

const runAccessByScreen: { readonly [View in ScreenRoute['view']]?: RunAccess } = {
  workbench: 'full',
  lab: 'guided',
}

/** The current screen, and the dialogs that are open above it. */
export const useNavigation = defineStore('navigation', () => {
  const notices = useNotices()
  const place = usePlace()
  const route = computed(() => place.route)
  /** Set while a screen that has a run shows something else in its place, such as a lab's puzzle. */
  const isRunHidden = ref(false)
  const runAccess = computed(() =>
    isRunHidden.value ? 'none' : (runAccessByScreen[route.value.view] ?? 'none'),
  )
  /** `search` lists the app's content alone, and `commands` its actions too. */
  const palette = ref<'commands' | 'search' | null>(null)
  const paletteIsOpen = computed({
    get: () => palette.value !== null,
    set: (isOpen) => void (palette.value = isOpen ? 'commands' : null),
  })
  const openSearch = (): void => void (palette.value = 'search')
  const helpIsOpen = ref(false)
  /** The slide that a lecturer has left to continue from its moment. */
  const slide = shallowRef<ScreenRoute | null>(null)

  /** The screen that has sent the user to this one for a look, and the words of the title bar's button that leads back. */
  const origin = shallowRef<{ readonly route: ScreenRoute; readonly label: string } | null>(null)
  watch(
    () => route.value.view,
    () => (origin.value = null),
    { flush: 'sync' },
  )

  function visit(to: ScreenRoute, tab: StageView | null, label: string): void {
    const from = route.value
    go(to, tab)
    origin.value = { route: from, label }
  }

  function go(to: ScreenRoute, tab: StageView | null = place.tab): void {
    if (to.view !== route.value.view) notices.dismissAddressErrors()
    place.go({ route: to, tab })
  }

  return {
    route,
    runAccess,
    isRunHidden,
    palette,
    paletteIsOpen,
    helpIsOpen,
    slide,
    origin,
    go,
    visit,
    openSearch,
  }
})
