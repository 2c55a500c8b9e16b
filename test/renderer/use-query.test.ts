import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { effectScope, reactive } from 'vue'
import ReadFailure from '../../src/renderer/kit/ReadFailure.vue'
import { useFailedReads } from '../../src/renderer/stores/host/failed-reads.ts'
import { overdueMs, useQuery, type QueryOptions } from '../../src/renderer/stores/host/use-query.ts'
import { fakeApp } from './fake-app.ts'
import { inSetup, installApp, mounted } from './mounted.ts'

/** A query that follows a playhead, on a host that answers when the test says so. */
function playheadQuery(options: QueryOptions<string> = {}) {
  installApp()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const scope = effectScope()
  onTestFinished(() => (scope.stop(), void vi.useRealTimers()))
  const shown = reactive<{ run: string; atUs: number | null }>({ run: 'a', atUs: 0 })
  const sent: string[] = []
  const ends: ((problem?: string) => void)[] = []
  const read = (run: string, atUs: number): Promise<string> =>
    new Promise((resolve, reject) => {
      sent.push(run + atUs)
      ends.push((problem) => (problem === undefined ? resolve(run + atUs) : reject(new Error(problem))))
    })
  const query = scope.run(() =>
    useQuery(read, () => (shown.atUs === null ? null : [shown.run, shown.atUs]), {
      subject: () => shown.run,
      ...options,
    }),
  )!
  const show = (change: Partial<typeof shown>) => (Object.assign(shown, change), flushPromises())
  const end = (index: number, problem?: string) => (ends[index]!(problem), flushPromises())
  return { ...query, scope, sent, show, end }
}

test('a moving playhead has one request in flight, followed by one for its last position', async () => {
  const { data, pending, sent, show, end } = playheadQuery()
  for (const atUs of [1, 2, 3]) await show({ atUs })
  expect(sent).toEqual(['a0'])
  await end(0)
  expect([data.value, pending.value]).toEqual(['a0', true])
  await end(1)
  expect([data.value, pending.value, sent]).toEqual(['a3', false, ['a0', 'a3']])
})

test.each([undefined, 'Gone.'])(
  'another subject neither waits for nor shows a late outcome (%s)',
  async (problem) => {
    const onData = vi.fn<(data: string) => void>()
    const { data, error, show, end } = playheadQuery({ onData })
    await end(0)
    await show({ atUs: 1 })
    const flushed = show({ run: 'b' })
    expect(data.value).toBeUndefined()
    await flushed
    await end(2)
    await end(1, problem)
    expect([data.value, error.value]).toEqual(['b1', null])
    expect(onData.mock.calls.map(([value]) => value)).toEqual(['a0', 'b1'])
  },
)

test('null parameters, and those that the data covers, send no request and keep the data', async () => {
  const { data, pending, sent, show, end } = playheadQuery({ covers: () => true })
  await end(0)
  for (const atUs of [null, 1]) {
    await show({ atUs })
    expect([data.value, pending.value, sent]).toEqual(['a0', false, ['a0']])
  }
})

test('a failure is shown above the screen exactly while no component shows it, and can be tried again', async () => {
  const { data, error, pending, end } = playheadQuery()
  await end(0, 'Refused.')
  expect([useFailedReads().unplaced?.message, pending.value]).toEqual(['Refused.', false])
  const place = mounted(ReadFailure, { error: error.value })
  expect(place.text()).toContain('Refused.')
  expect(useFailedReads().unplaced).toBeNull()
  place.unmount()
  await mounted(ReadFailure, { error: useFailedReads().unplaced }).get('button').trigger('click')
  await end(1)
  expect([data.value, error.value, useFailedReads().unplaced]).toEqual(['a0', null, null])
})

test.each([0, 1])('an overdue read is reported until a response comes, after %i retries', async (retries) => {
  const { data, error, pending, retry, end } = playheadQuery()
  vi.advanceTimersByTime(overdueMs - 1)
  expect(error.value).toBeNull()
  vi.advanceTimersByTime(1)
  expect([error.value?.message, pending.value]).toEqual(['Faultline has not answered yet.', false])
  if (retries > 0) void retry()
  await end(retries)
  expect([data.value, error.value]).toEqual(['a0', null])
})

test('the interval delays the next request about the same subject only', async () => {
  const { sent, show, end } = playheadQuery({ intervalMs: 300 })
  await end(0)
  await show({ atUs: 1 })
  expect(sent).toEqual(['a0'])
  vi.advanceTimersByTime(300)
  await show({ run: 'b' })
  expect(sent).toEqual(['a0', 'a1', 'b1'])
})

test('a failed read that is withdrawn and wanted again is sent again, without its old error', async () => {
  const { error, sent, show, end } = playheadQuery()
  await end(0, 'Refused.')
  await show({ atUs: null })
  await show({ atUs: 0 })
  expect([error.value, sent]).toEqual([null, ['a0', 'a0']])
})

test('a query ends with its scope', async () => {
  const { scope, sent, show, end } = playheadQuery({ intervalMs: 300 })
  await show({ atUs: 1 })
  scope.stop()
  await end(0, 'Refused.')
  expect([sent, useFailedReads().unplaced, vi.getTimerCount()]).toEqual([['a0'], null, 0])
})

test('a channel is read again for a new revision, and not for equal parameters', async () => {
  const app = installApp(fakeApp({ 'runs.clusterEvents': () => Promise.resolve([]) }))
  const shown = reactive({ run: { id: 'a' }, revision: 0 })
  const { data } = inSetup(() =>
    useQuery('runs.clusterEvents', () => [shown.run.id], { revision: () => shown.revision }),
  )
  shown.run = { id: 'a' }
  await flushPromises()
  expect(app.calls).toHaveLength(1)
  shown.revision++
  expect(data.value).toEqual([])
  await flushPromises()
  expect(app.calls).toHaveLength(2)
})
