import { computed, type ComputedRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { SearchTexts } from '../kit/search.ts'
import { screenWords } from '../locales/messages.ts'

export interface GlossaryEntry extends SearchTexts {
  /** Its key in the locale areas `terms` and `glossary`, and the `name` of a `Term`. */
  readonly id: string
  readonly label: string
  /** The English label, where the displayed one does not contain it: the literature is in English. */
  readonly english: string | null
  readonly definition: string
}

/** The glossary in the current language, in alphabetical order. An entry can be found by its label in either language. */
export function useGlossary(): ComputedRef<readonly GlossaryEntry[]> {
  const { t, locale } = useI18n()
  const [english, chinese] = [screenWords('en').terms!, screenWords('zh-CN').terms!]
  return computed(() =>
    Object.entries(english)
      .map(([id, englishLabel]): GlossaryEntry => {
        const label = t(`terms.${id}`)
        const definition = t(`glossary.${id}`)
        return {
          id,
          label,
          english: label.toLowerCase().includes(englishLabel.toLowerCase()) ? null : englishLabel,
          definition,
          names: [englishLabel, chinese[id]!],
          details: [definition],
        }
      })
      .sort((a, b) => a.label.localeCompare(b.label, locale.value)),
  )
}
