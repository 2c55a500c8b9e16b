import type { BrowserWindow } from 'electron'
import { expect, test, vi } from 'vitest'
import type { Host } from '../../../src/host/host.ts'
import { sendFrame } from '../../../src/main/ipc.ts'
import { menuTemplate } from '../../../src/main/menu.ts'
import { windowService } from '../../../src/main/window-service.ts'

vi.mock('electron', () => ({ app: {}, Menu: { buildFromTemplate: vi.fn(), setApplicationMenu: vi.fn() } }))
vi.mock('../../../src/main/ipc.ts', () => ({ sendFrame: vi.fn() }))
vi.mock('../../../src/main/menu.ts', () => ({ menuTemplate: vi.fn() }))

test('a menu item that is chosen before the page listens reaches it once', async () => {
  const service = windowService({} as Host, {} as BrowserWindow, () => 'en')
  service.updateMenu()
  const [, { tell }] = vi.mocked(menuTemplate).mock.lastCall!
  tell({ kind: 'palette' })
  expect(sendFrame).not.toHaveBeenCalled()
  await service.request('window.takeFiles', [])
  tell({ kind: 'find' })
  await service.request('window.takeFiles', [])
  expect(vi.mocked(sendFrame).mock.calls.map(([, , frame]) => frame)).toEqual([
    '{"kind":"palette"}',
    '{"kind":"find"}',
  ])
})
