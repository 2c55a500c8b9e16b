import './styles/fonts.css'
import './styles/tokens.css'
import './styles/base.css'
import './styles/controls.css'
import './styles/panels.css'
import { useStyleTag } from '@vueuse/core'
import { createPinia } from 'pinia'
import { createApp } from 'vue'
import { resultStyle } from '../core/report/result/style.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { formatText } from '../core/text/format.ts'
import { nearestLanguage } from '../core/text/language.ts'
import App from './app/App.vue'
import { provideLocales } from './locales.ts'
import { missingMethods } from './missing-methods.ts'

provideLocales()
if (missingMethods.length === 0) {
  useStyleTag(resultStyle)
  createApp(App).use(createPinia()).mount('#app')
} else {
  const problem = textFor('browser.unsupported', { features: missingMethods.join(', ') })
  document.querySelector('#app')!.textContent = formatText(problem, nearestLanguage(navigator.language))
}
