import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ThreadPool } from '../../../src/platform/thread-pool.ts'

const idleMsMax = 1_000
const newPool = () => new ThreadPool(() => ({ terminate: vi.fn(() => Promise.resolve()) }), idleMsMax)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('a reusable thread serves the next job, and any other ends', async () => {
  const pool = newPool()
  const [sound, failed] = [pool.take(), pool.take()]
  await pool.release(sound, { isReusable: true })
  await pool.release(failed, { isReusable: false })
  expect(failed.terminate).toHaveBeenCalledOnce()
  expect(sound.terminate).not.toHaveBeenCalled()
  expect(pool.take()).toBe(sound)
  expect([sound, failed]).not.toContain(pool.take())
})

test('idle threads end after the time limit, and working ones go on', async () => {
  const pool = newPool()
  const [idle, working] = [pool.take(), pool.take()]
  await pool.release(idle, { isReusable: true })
  vi.advanceTimersByTime(idleMsMax - 1)
  expect(idle.terminate).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1)
  expect(idle.terminate).toHaveBeenCalledOnce()
  expect(working.terminate).not.toHaveBeenCalled()
  expect(pool.hasThreads).toBe(true)

  await pool.release(working, { isReusable: true })
  await pool.close()
  expect(working.terminate).toHaveBeenCalledOnce()
  expect(pool.hasThreads).toBe(false)
  expect(vi.getTimerCount()).toBe(0)
})
