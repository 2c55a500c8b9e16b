import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { Language } from '../../../../core/text/language.ts'
import { currentLanguage } from '../../../kit/text/text.ts'
import type { Manual } from './manual-files.ts'

/** The manual in the current language. It has no pages until it is loaded. */
export const useManual = defineStore('manual', () => {
  const read = shallowRef<(language: Language) => Manual>(() => ({ pages: [], images: {} }))
  const content = computed(() => read.value(currentLanguage.value))

  async function load(): Promise<void> {
    read.value = (await import('./manual-files.ts')).readManual
  }

  return { content, load }
})
