/** The page's side of the language service. Its worker starts at the first query and ends with the last editor. */
import { createSharedComposable } from '@vueuse/core'
import compilerUrl from 'virtual:typescript-url'
import { onScopeDispose, watch } from 'vue'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import type { AnswerMessage, QueryMessage } from './answer-queries.ts'
import workerUrl from './language.worker.ts?worker&url'
import type { Queries } from './queries.ts'

export interface LanguageService {
  /** Rejects if the service cannot be loaded or fails on this source. Resolves to null if it is restarted meanwhile. */
  readonly ask: <Name extends keyof Queries>(
    name: Name,
    ...parameters: Parameters<Queries[Name]>
  ) => Promise<ReturnType<Queries[Name]> | null>
  /** Ends the worker, so that the next query starts another. */
  readonly restart: () => void
}

export const useLanguageService = createSharedComposable((): LanguageService => {
  const pending = new Map<number, (answer: AnswerMessage) => void>()
  let worker: Worker | null = null
  let loadError: string | null = null
  let lastId = 0

  function start(): Worker {
    // Offline in WebKit, a worker whose script comes from the memory cache cannot import the compiler.
    const url = new URL(workerUrl, import.meta.url)
    url.searchParams.set('start', Math.random().toString(36).slice(2))
    const started = new Worker(url, { type: 'module' })
    started.addEventListener('message', ({ data }: MessageEvent<AnswerMessage>) =>
      pending.get(data.id)?.(data),
    )
    started.addEventListener('error', ({ message }) => {
      const error = (loadError = message || t('code.workerFailed'))
      pending.forEach((settle, id) => settle({ id, error }))
    })
    return started
  }

  function restart(): void {
    worker?.terminate()
    worker = loadError = null
    pending.forEach((settle, id) => settle({ id, result: null }))
  }

  // The compiler's language can be set only once.
  watch(currentLanguage, restart, { flush: 'sync' })
  onScopeDispose(restart)
  return {
    restart,
    async ask<Name extends keyof Queries>(name: Name, ...parameters: Parameters<Queries[Name]>) {
      if (loadError !== null) throw new Error(loadError)
      const id = ++lastId
      const query: QueryMessage = { id, name, parameters, compilerUrl, language: currentLanguage.value }
      worker ??= start()
      worker.postMessage(query, [])
      const answer = await new Promise<AnswerMessage>((resolve) => pending.set(id, resolve))
      pending.delete(id)
      if ('error' in answer) throw new Error(answer.error)
      return answer.result as ReturnType<Queries[Name]> | null
    },
  }
})
