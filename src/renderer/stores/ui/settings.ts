import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import type { About, Settings } from '../../../contract/api.ts'
import { driverCapabilities, type DriverKind } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { currentLanguage } from '../../kit/text/text.ts'

const allDrivers = (Object.keys(driverCapabilities) as DriverKind[]).filter(
  (kind) => !driverCapabilities[kind].needsLaunch,
)
const defaultSettings: Settings = { language: 'en', theme: 'system', layout: {} }

/** The user's settings: language, theme and pane layout. The host stores them, not the page. */
export const useSettings = defineStore('settings', () => {
  const about = shallowRef<About | null>(null)
  const settings = shallowRef<Settings>(defaultSettings)
  const systemIsLight = ref(false)
  /** True in the web edition, where the browser stores the data. */
  const isWebEdition = computed(() => about.value?.shell === 'page')
  const isDesktopApp = computed(() => about.value?.shell === 'window')
  /** The drivers that are available here. */
  const drivers = computed(() => about.value?.drivers ?? allDrivers)
  const language = computed(() => settings.value.language)
  watch(language, (chosen) => (currentLanguage.value = chosen), { immediate: true, flush: 'sync' })
  const theme = computed(() => {
    const { theme } = settings.value
    if (theme !== 'system') return theme
    return systemIsLight.value ? 'light' : 'dark'
  })

  async function load(): Promise<void> {
    const [appInfo, saved] = await Promise.all([
      apiClient().request('about.get'),
      apiClient().request('settings.get'),
    ])
    about.value = appInfo
    settings.value = saved
  }

  /** Takes over the language and theme that another browser tab has stored, since the host's errors are in that language. */
  async function refresh(): Promise<void> {
    const before = settings.value
    const { language, theme } = await apiClient().request('settings.get')
    const isChanged = language !== before.language || theme !== before.theme
    if (isChanged && settings.value === before) settings.value = { ...before, language, theme }
  }

  async function change(changes: Partial<Settings>): Promise<void> {
    settings.value = { ...settings.value, ...changes }
    await apiClient().request('settings.set', changes)
  }

  /** Returns a saved preference, such as a pane size, or `fallback`. */
  function getPreference<T extends number | string | boolean>(name: string, fallback: T): T {
    const value = settings.value.layout[name]
    return typeof value === typeof fallback ? (value as T) : fallback
  }

  async function setPreference(name: string, value: number | string | boolean): Promise<void> {
    if (settings.value.layout[name] === value) return
    await change({ layout: { ...settings.value.layout, [name]: value } })
  }

  return {
    about,
    settings,
    isWebEdition,
    isDesktopApp,
    drivers,
    language,
    theme,
    systemIsLight,
    load,
    refresh,
    change,
    getPreference,
    setPreference,
  }
})
