/**
 * Every read from the host. A query follows its parameters, which are compared as JSON, and reads nothing while they are
 * null.
 *
 * 1. Data belongs to a subject. It is gone the moment the subject changes, and a late response is dropped.
 * 2. A subject has one request in flight, which is followed by one for the latest parameters. Another subject never waits.
 * 3. A failed or overdue read is shown: by the `ReadFailure` that is given `error`, or else above the screen.
 */
import { until } from '@vueuse/core'
import { computed, markRaw, onScopeDispose, ref, shallowReactive, watch, type ComputedRef } from 'vue'
import type { AppApi, Channel } from '../../../contract/channels.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ReadError } from '../../kit/read-error.ts'
import { t } from '../../kit/text/text.ts'
import { useFailedReads } from './failed-reads.ts'

export interface Query<T> {
  /** The latest response for the current subject; undefined before the first. */
  readonly data: ComputedRef<T | undefined>
  readonly error: ComputedRef<ReadError | null>
  /** Whether the response for the current parameters is awaited. False once it has failed or is overdue. */
  readonly pending: ComputedRef<boolean>
  /** Reads again, also after a command has changed the answer. Resolves when it is no longer pending, and never rejects. */
  readonly retry: () => Promise<void>
}

export interface QueryOptions<T> {
  /**
   * The data's subject, such as the run of a playhead; by default, the parameters. While it stays the same, so does
   * the data until the next response, even if the parameters are null.
   */
  readonly subject?: () => unknown
  /** Whatever else changes the answer. The data stays while it is read again. */
  readonly revision?: () => unknown
  /** Whether the data at hand also answers the current parameters, which then need no request. */
  readonly covers?: (data: T) => boolean
  /** Called with each response that is not dropped. */
  readonly onData?: (data: T, before: T | undefined) => void
  /** The least time between two requests about one subject, except for `retry`. */
  readonly intervalMs?: number
  /** For a search or a simulation, which is never overdue. */
  readonly isLong?: boolean
}

/** A read is reported after this time. Its response is still taken if it comes. */
export const overdueMs = 20_000

type Response<C extends Channel> = Awaited<ReturnType<AppApi[C]>>

/** The state of one subject. */
interface Slot<T> {
  readonly subject: string | null
  data?: T
  problem: string | null
  /** The key of the last request that ended. */
  endedKey: string | null
  /** The interval since the last request has not passed. */
  isResting?: boolean
  request: { readonly isOverdue: boolean } | null
}

export function useQuery<C extends Channel>(
  channel: C,
  parameters: () => Readonly<Parameters<AppApi[C]>> | null,
  options?: QueryOptions<Response<C>>,
): Query<Response<C>>
/** For data that takes several requests. Only what `read` returns is dropped if it is late, not what it stores. */
export function useQuery<P extends readonly unknown[], T>(
  read: (...parameters: P) => Promise<T>,
  parameters: () => NoInfer<P> | null,
  options?: QueryOptions<NoInfer<T>>,
): Query<T>
export function useQuery<P extends readonly unknown[], T>(
  source: Channel | ((...parameters: P) => Promise<T>),
  parameters: () => readonly unknown[] | null,
  { subject, revision, covers, onData, intervalMs, isLong = false }: QueryOptions<T> = {},
): Query<T> {
  const isDisposed = ref(false)
  const retries = ref(0)
  const places = ref(0)
  const values = computed(() => (isDisposed.value ? null : parameters()))
  const valuesKey = computed(() => values.value && JSON.stringify(values.value))
  const key = computed(
    () => valuesKey.value && valuesKey.value + JSON.stringify([revision?.(), retries.value]),
  )
  const subjectKey = subject === undefined ? valuesKey : computed(() => JSON.stringify(subject()))
  const slot = computed(() =>
    shallowReactive<Slot<T>>({ subject: subjectKey.value, problem: null, endedKey: null, request: null }),
  )
  let timer: ReturnType<typeof setTimeout> | undefined
  let restTimer: typeof timer

  async function read(sent: readonly unknown[]): Promise<T> {
    if (typeof source !== 'string') return source(...(sent as P))
    return apiClient().request(source, ...(sent as [])) as Promise<T>
  }

  async function send(): Promise<void> {
    const [own, sentKey] = [slot.value, key.value]
    // The failure of a read that is no longer wanted, as at the end of a run, says nothing about the next one.
    if (sentKey === null && own.problem !== null) own.problem = own.endedKey = null
    if (sentKey === null || sentKey === own.endedKey || own.request !== null || own.isResting) return
    const before = own.data
    if (before !== undefined && covers?.(before) === true)
      return void Object.assign(own, { endedKey: sentKey, problem: null })
    const request = (own.request = shallowReactive<{ isOverdue: boolean }>({ isOverdue: false }))
    clearTimeout(timer)
    if (!isLong) timer = setTimeout(() => (request.isOverdue = true), overdueMs)
    if (intervalMs !== undefined) rest(own)
    const outcome = await read(values.value!).then(
      (data) => ({ data, problem: null }),
      (cause: unknown) => ({ problem: cause instanceof Error ? cause.message : String(cause) }),
    )
    if (isDisposed.value || slot.value.request !== request) return
    clearTimeout(timer)
    Object.assign(own, outcome, { endedKey: sentKey, request: null })
    if (outcome.problem === null) onData?.(outcome.data, before)
    void send()
  }

  function rest(own: Slot<T>): void {
    own.isResting = true
    clearTimeout(restTimer)
    restTimer = setTimeout(() => {
      own.isResting = false
      void send()
    }, intervalMs)
  }

  async function retry(): Promise<void> {
    if (isOverdue.value) slot.value.request = null
    Object.assign(slot.value, { problem: null, isResting: false })
    retries.value++
    void send()
    await until(pending).toBe(false)
  }

  const isOverdue = computed(() => slot.value.request?.isOverdue === true)
  const pending = computed(() => key.value !== null && key.value !== slot.value.endedKey && !isOverdue.value)
  const message = computed(() => {
    const text = isOverdue.value ? t('app.overdue') : slot.value.problem
    return text === null || key.value === null ? null : text
  })
  const error = computed(() =>
    message.value === null ? null : markRaw({ message: message.value, retry, places }),
  )
  const { errors } = useFailedReads()
  errors.add(error)
  watch([key, slot], send, { immediate: true })
  onScopeDispose(() => {
    errors.delete(error)
    isDisposed.value = true
    clearTimeout(timer)
    clearTimeout(restTimer)
  })
  return { data: computed(() => slot.value.data), error, pending, retry }
}
