/**
 * The renderer's test files share a worker and its page, so the page is emptied and the stores are disposed after each
 * test, and stubs are reset after each file.
 */
import { config, disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { createPinia, disposePinia, getActivePinia, setActivePinia } from 'pinia'
import { afterAll, afterEach, vi } from 'vitest'
import { currentLanguage } from '../../src/renderer/kit/text/text.ts'

const stubs = { ...config.global.stubs }

afterAll(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
  config.global.stubs = stubs
  localStorage.clear()
  history.replaceState(null, '', '/')
})

// Hooks run in reverse order, so components are unmounted before the page is emptied.
afterEach(async () => {
  // An action that awaits a module would otherwise go on in the next test, and make its own stores the active ones.
  await vi.dynamicImportSettled()
  const pinia = getActivePinia()
  if (pinia !== undefined) disposePinia(pinia)
  setActivePinia(createPinia())
  document.body.replaceChildren()
  currentLanguage.value = 'en'
})
disableAutoUnmount()
enableAutoUnmount(afterEach)
