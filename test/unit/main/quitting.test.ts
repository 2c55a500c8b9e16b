import { EventEmitter } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'

test('quitting exits only when the host has closed, however often the user asks', async () => {
  const app = Object.assign(new EventEmitter(), { getLocale: () => 'en' })
  let finishClosing = (): void => undefined
  const close = vi.fn(() => new Promise<void>((resolve) => (finishClosing = resolve)))
  const exitProcess = vi.fn()
  const modules = {
    electron: {
      app,
      nativeTheme: {},
      protocol: { handle: vi.fn() },
      session: { defaultSession: { setSpellCheckerLanguages: vi.fn() } },
    },
    '../../../src/host/host.ts': { createHost: () => ({ close }) },
    '../../../src/main/app-window.ts': { createAppWindow: vi.fn(), loadPage: vi.fn() },
    '../../../src/main/browser-fallback.ts': {},
    '../../../src/main/closing-instance.ts': { announceClosing: vi.fn() },
    '../../../src/main/early-settings.ts': { earlySettings: () => ({}) },
    '../../../src/main/failed-start.ts': {},
    '../../../src/main/file-dialogs.ts': {},
    '../../../src/main/ipc.ts': { bindHost: () => vi.fn() },
    '../../../src/main/power.ts': { followSleep: vi.fn(), quitAtSessionEnd: vi.fn() },
    '../../../src/main/start-watch.ts': {},
    '../../../src/main/system-open.ts': {},
    '../../../src/main/window-service.ts': {
      printPdf: vi.fn(),
      windowService: () => ({ updateMenu: vi.fn() }),
    },
    '../../../src/platform/node/exit.ts': { exitProcess },
  }
  for (const [path, members] of Object.entries(modules)) vi.doMock(path, () => members)
  onTestFinished(() => Object.keys(modules).forEach((path) => vi.doUnmock(path)))
  const { openDesktopApp } = await import('../../../src/main/desktop-app.ts')
  await openDesktopApp({ watchWindow: vi.fn(), hasFailed: false } as never, undefined)
  await vi.dynamicImportSettled()

  const preventDefault = vi.fn()
  app.emit('will-quit', { preventDefault })
  app.emit('will-quit', { preventDefault })
  await nextTurn()
  expect(preventDefault).toHaveBeenCalledTimes(2)
  expect(close).toHaveBeenCalledOnce()
  expect(exitProcess).not.toHaveBeenCalled()
  finishClosing()
  await nextTurn()
  expect(exitProcess.mock.calls).toEqual([[0]])
})
