import { useTimeoutFn } from '@vueuse/core'
import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { IndexedTexts, SearchIndex } from './search-index.ts'
import { search, type SearchTexts } from './search.ts'

const rankedCountMax = 12

/**
 * The items that best match the words of a query, best first; null until they are indexed. The first query loads the
 * search library, unless `isExpected` has done so before, and the index is built between keystrokes.
 */
export function useRankedSearch<T extends { readonly id: string }>(
  query: Readonly<Ref<string>>,
  items: () => readonly T[],
  textsOf: (item: T) => Omit<IndexedTexts, 'id'>,
  isExpected: () => boolean = () => false,
): ComputedRef<readonly T[] | null> {
  const isWanted = computed(() => query.value.trim() !== '')
  const texts = computed(() => items().map((item) => ({ ...textsOf(item), id: item.id })))
  const byId = computed(() => new Map(items().map((item) => [item.id, item])))
  const updateCount = shallowRef(0)
  let index: SearchIndex | null = null
  const slices = useTimeoutFn(advance, 0, { immediate: false })

  function advance(work: Generator<void> | undefined): void {
    if (work?.next().done === false) slices.start(work)
    else updateCount.value++
  }

  watch(
    () => (isWanted.value || isExpected() ? texts.value : null),
    async (wanted, _before, onCleanup) => {
      if (wanted === null) return
      let isCurrent = true
      onCleanup(() => {
        isCurrent = false
        slices.stop()
      })
      // If this fails, items are still found by their names.
      const loaded = await import('./search-index.ts').catch(() => null)
      index ??= loaded && new loaded.SearchIndex()
      if (isCurrent) advance(index?.update(wanted))
    },
    { immediate: true },
  )
  return computed(() => {
    if (!isWanted.value) return []
    if (updateCount.value === 0) return null
    return (index?.search(query.value) ?? [])
      .flatMap((id) => byId.value.get(id) ?? [])
      .slice(0, rankedCountMax)
  })
}

/** Narrows a list to the items that have every word of the query or, if there are none, to the best matches. */
export function useFilter<T extends { readonly id: string }>(
  query: Ref<string>,
  items: () => readonly T[],
  textsOf: (item: T) => SearchTexts,
): ComputedRef<readonly T[]> {
  const hits = computed(() => search(query.value, items(), textsOf).map(({ item }) => item))
  const unmatched = computed(() => (hits.value.length === 0 ? query.value : ''))
  const ranked = useRankedSearch(unmatched, items, textsOf)
  return computed(() => [...hits.value, ...(ranked.value ?? [])])
}
