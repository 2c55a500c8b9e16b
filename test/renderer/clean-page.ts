/**
 * The renderer's test files share a worker and its page, so the page is emptied and the stores are disposed after each
 * test, and stubs are reset after each file.
 */
import { config, disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { disposePinia, getActivePinia } from 'pinia'
import { afterAll, afterEach, vi } from 'vitest'
import { currentLanguage } from '../../src/renderer/kit/text.ts'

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
afterEach(() => {
  const pinia = getActivePinia()
  if (pinia !== undefined) disposePinia(pinia)
  document.body.replaceChildren()
  currentLanguage.value = 'en'
})
disableAutoUnmount()
enableAutoUnmount(afterEach)
