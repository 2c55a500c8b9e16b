import { mount, type VueWrapper } from '@vue/test-utils'
import { createPinia, disposePinia, getActivePinia, setActivePinia } from 'pinia'
import { TooltipProvider } from 'reka-ui'
import { defineComponent, h, type Component } from 'vue'
import { setApiClient } from '../../src/renderer/api/api-client.ts'
import type { Language } from '../../src/core/text/language.ts'
import { currentLanguage } from '../../src/renderer/kit/text/text.ts'
import { useSettings } from '../../src/renderer/stores/ui/settings.ts'
import { fakeApp, type FakeApp } from './fake-app.ts'

/** Installs a fake app client and fresh stores, which can be used before anything is mounted. */
export function installApp(app: FakeApp = fakeApp({})): FakeApp {
  const previous = getActivePinia()
  if (previous !== undefined) disposePinia(previous)
  sessionStorage.clear()
  setApiClient(app)
  setActivePinia(createPinia())
  return app
}

/** Mounts a component with the stores, translations and tooltip provider that it has in the app. */
export function mounted(
  component: Component,
  props: Record<string, unknown> = {},
  language?: Language,
): VueWrapper {
  // The settings store sets the language when it is created.
  if (getActivePinia() !== undefined) useSettings()
  if (language !== undefined) currentLanguage.value = language
  const Wrapper = defineComponent({
    render: () => h(TooltipProvider, null, { default: () => h(component, props) }),
  })
  return mount(Wrapper, { attachTo: document.body })
}

/** Calls a composable inside a component and returns its result. */
export function inSetup<T>(use: () => T): T {
  let result!: T
  mounted(defineComponent(() => ((result = use()), () => null)))
  return result
}
