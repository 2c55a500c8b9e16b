/** The common false claims that plays and theory pages refute, and the texts by which a search finds them and the pages. */
import type { LocalizedText } from '../../../core/lab/lab.ts'
import type { ProtocolPlays } from '../../../core/lab/board/saved-play.ts'
import { formatKey } from '../../../core/text/format.ts'
import { inAllLanguages } from '../../../core/text/language.ts'
import type { SearchTexts } from '../../kit/search/search.ts'
import type { ScreenRoute } from '../ui/place.ts'
import { formatPlayState } from './play-address.ts'
import { theoryPages } from './theory-pages.ts'

export interface FalseClaim {
  readonly id: string
  /** The protocol's name, or that of the theory screen. */
  readonly topic: LocalizedText
  readonly claim: LocalizedText
  readonly answer: LocalizedText
  readonly proof: { readonly title: LocalizedText; readonly route: ScreenRoute }
  readonly texts: SearchTexts
}

export interface TheoryEntry {
  readonly id: string
  readonly title: LocalizedText
  readonly summary: LocalizedText
  readonly texts: SearchTexts
}

const translated = (key: string): LocalizedText => inAllLanguages((language) => formatKey(key, language))
const translations = (...texts: LocalizedText[]): string[] => texts.flatMap((text) => Object.values(text))
const keywordsIn = (list: LocalizedText | undefined): string[] =>
  Object.values(list ?? {}).flatMap((words) => words.split(/[,，]/))

export const theoryEntries: readonly TheoryEntry[] = theoryPages.map((page) => {
  const [title, summary] = [translated(page.title), translated(page.summary)]
  const texts = {
    names: [...translations(title), ...keywordsIn(translated(page.keywords))],
    details: [
      ...translations(summary, translated(page.explanation)),
      ...page.curves.flatMap(({ label, formula }) => [...translations(translated(label)), formula]),
    ],
  }
  return { id: page.id, title, summary, texts }
})

/** Those of the plays, in the order of their list, and then those of the theory pages. */
export function falseClaims(protocols: readonly ProtocolPlays[]): FalseClaim[] {
  const ofPlays = protocols.flatMap(({ name, plays }) =>
    plays.flatMap(({ id, title, revision, refutes }) =>
      refutes.map(({ proof, ...words }, index) => {
        const state = formatPlayState(proof)
        const place = state === undefined || revision === undefined ? {} : { revision, state }
        const route = { view: 'play', id, ...place } as const
        return { ...words, id: `${id} ${index}`, topic: name, proof: { title, route } }
      }),
    ),
  )
  const ofPages = theoryPages.flatMap(({ id, title, claim, keywords }) => {
    if (claim === undefined) return []
    return {
      id: `theory ${id}`,
      topic: translated('app.theory'),
      claim: translated(claim.text),
      answer: translated(claim.answer),
      keywords: translated(keywords),
      proof: { title: translated(title), route: { view: 'theory', id } as const },
    }
  })
  return [...ofPlays, ...ofPages].map(({ keywords, ...item }) => ({
    ...item,
    texts: {
      names: [...translations(item.claim), ...keywordsIn(keywords)],
      details: translations(item.answer, item.topic, item.proof.title),
    },
  }))
}
