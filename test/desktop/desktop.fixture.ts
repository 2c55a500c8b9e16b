import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test as base } from '@playwright/test'
import { openWindow, type AppWindow } from './app-window.ts'
import { DesktopProgram } from './desktop-program.ts'
import { LoginManager } from './login-manager.ts'
import { handOver } from './ordinary-user.ts'
import { X11Desktop, type Size } from './x11-desktop.ts'

interface Fixtures {
  screenSize: Size
  /** The user's folder, for the files of one test. */
  home: string
  /** Null on Windows and macOS, where the window opens on the real screen. */
  desktopIfAny: X11Desktop | null
  /** A test that uses it runs only on Linux. */
  desktop: X11Desktop
  /** An empty folder on a file system of 16 kB. A test that uses it runs only where it can be mounted. */
  smallDisk: string
  /** An error of the app on standard error, or any request in Chromium's net log, fails the test. */
  program: DesktopProgram
  /** Puts the app's computer to sleep. Null on Windows and macOS. */
  loginManager: LoginManager | null
  /** Starts the program with these arguments. A window that is still open after the test must quit cleanly. */
  openWindow: (...args: string[]) => Promise<AppWindow>
}

interface WorkerFixtures {
  /** The bytecode of the app's threads, which a user has from the second start on. */
  compileCache: string
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  compileCache: [
    // oxlint-disable-next-line no-empty-pattern
    async ({}, use) => {
      const folder = mkdtempSync(join(tmpdir(), 'faultline-bytecode-'))
      handOver(folder)
      await use(folder)
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    },
    { scope: 'worker' },
  ],
  screenSize: [{ width: 1600, height: 1000 }, { option: true }],
  // Playwright reads the parameter's pattern to learn what a fixture needs; this one needs nothing.
  // oxlint-disable-next-line no-empty-pattern
  home: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'faultline-desktop-'))
    await use(folder)
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  },
  desktopIfAny: async ({ home, screenSize }, use) => {
    const desktop = process.platform === 'linux' ? await X11Desktop.start(home, screenSize) : null
    await use(desktop)
    await desktop?.stop()
  },
  desktop: async ({ desktopIfAny }, use, info) => {
    info.skip(desktopIfAny === null, 'Dialogs and menus are operated through X11.')
    await use(desktopIfAny!)
  },
  smallDisk: async ({ home }, use, info) => {
    const folder = join(home, 'small-disk')
    mkdirSync(folder)
    const { status } = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=16k,mode=755', 'tmpfs', folder])
    info.skip(status !== 0, 'Mounting a file system needs root on Linux.')
    await use(folder)
    execFileSync('umount', ['--lazy', folder])
  },
  program: async ({ home, desktopIfAny, compileCache }, use, info) => {
    const program = new DesktopProgram(home, desktopIfAny?.display)
    program.env['NODE_COMPILE_CACHE'] = compileCache
    await use(program)
    await program.kill()
    if (info.status !== info.expectedStatus) console.error(program.standardError)
    // Nobody has seen what Windows and macOS add to these logs, so there only the other tests report them.
    if (process.platform !== 'linux' && info.tags.includes('@main-job')) return
    expect.soft(program.errors(), 'errors on standard error').toEqual([])
    expect.soft(program.requests(), 'requests in the net log').toEqual([])
  },
  loginManager: async ({ home, program }, use) => {
    const manager = process.platform === 'linux' ? await LoginManager.start(home) : null
    if (manager !== null) program.env['DBUS_SYSTEM_BUS_ADDRESS'] = manager.address
    await use(manager)
    // Chromium aborts when it loses its bus.
    await program.kill()
    await manager?.stop()
  },
  openWindow: async ({ program }, use, info) => {
    const windows: AppWindow[] = []
    await use(async (...args) => {
      const window = await openWindow(program, args)
      windows.push(window)
      return window
    })
    if (info.status === 'passed') for (const { app, quit } of windows) if (!app.isClosed()) await quit()
  },
})

export { expect }
