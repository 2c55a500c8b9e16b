import { expect, test, vi } from 'vitest'
import type { Host } from '../../../src/host/host.ts'
import { deferredHost } from '../../../src/main/deferred-host.ts'

test('calls from before the host exists reach it in order, and before it closes', async () => {
  const calls: string[] = []
  const record = (name = 'close'): number => calls.push(name)
  const create = vi.fn(async () => ({ listen: record, request: record, close: record }) as unknown as Host)
  const host = deferredHost(create, vi.fn())
  host.listen('session', vi.fn())
  expect(create).not.toHaveBeenCalled()
  await Promise.all([host.request('first', []), host.request('second', []), host.close()])
  expect(calls).toEqual(['session', 'first', 'second', 'close'])
  expect(create).toHaveBeenCalledOnce()
})

test('a host that was closed before its start is never created', async () => {
  const create = vi.fn()
  const host = deferredHost(create, vi.fn())
  await host.close()
  host.start()
  expect(create).not.toHaveBeenCalled()
})
