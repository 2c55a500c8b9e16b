import type { BrowserWindow } from 'electron'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Host } from '../../../src/host/host.ts'

test('a menu item that is chosen before the page listens reaches it once', async () => {
  const [sendFrame, menuTemplate] = [
    vi.fn<(...parameters: unknown[]) => void>(),
    vi.fn<(state: unknown, actions: { tell: (event: object) => void }) => void>(),
  ]
  const modules = {
    electron: { app: {}, Menu: { buildFromTemplate: vi.fn(), setApplicationMenu: vi.fn() } },
    '../../../src/main/ipc.ts': { sendFrame },
    '../../../src/main/menu.ts': { menuTemplate },
  }
  for (const [path, members] of Object.entries(modules)) vi.doMock(path, () => members)
  onTestFinished(() => Object.keys(modules).forEach((path) => vi.doUnmock(path)))
  const { windowService } = await import('../../../src/main/window-service.ts')
  const service = windowService({} as Host, {} as BrowserWindow, () => 'en')
  service.updateMenu()
  const [, { tell }] = menuTemplate.mock.lastCall!
  tell({ kind: 'palette' })
  expect(sendFrame).not.toHaveBeenCalled()
  await service.request('window.takeFiles', [])
  tell({ kind: 'find' })
  await service.request('window.takeFiles', [])
  expect(sendFrame.mock.calls.map(([, , frame]) => frame)).toEqual(['{"kind":"palette"}', '{"kind":"find"}'])
})
