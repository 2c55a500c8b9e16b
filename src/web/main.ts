/** The lab in a page: its screens here, everything else of it on threads of this page. */
import { startLab } from './lab-bridge.ts'
import { lacking } from './browser-support.ts'

/** By its name alone: it is checked together with the components, which are not known here. */
const screens = import.meta.glob('../renderer/main.ts')

/** Whoever came by a link wants the line for the first run. */
const offlineAfterMs = 15_000

const language = navigator.language.startsWith('zh') ? 'zh-CN' : 'en'
const problem = lacking(language)
if (problem === null) {
  Object.assign(globalThis, { lab: startLab(language) })
  for (const load of Object.values(screens)) await load()
  setTimeout(() => void navigator.serviceWorker?.register('offline.js'), offlineAfterMs)
} else document.querySelector('.coming')!.textContent = problem
