import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { serveCalls, createCaller, type Caller } from '../../../src/platform/worker-call.ts'
import type { AppCalls } from './electron.ts'
import { portOf } from './line.ts'

/** The calls that the app makes to the screen. */
export interface ScreenCalls {
  readonly [name: string]: (...parameters: never[]) => unknown
  load(): Promise<void>
  show(): void
  /** Shows a message box. Returns the label of the pressed button, or undefined if the box is dismissed. */
  say(text: string, buttons: readonly string[]): Promise<string | undefined> | string | undefined
  /** Opens a URL in the system's browser, or shows a path in its file manager. */
  outside(url: string): void
}

export interface Program {
  readonly call: Caller<AppCalls>
  readonly exitCode: Promise<number | null>
}

const main = fileURLToPath(new URL('main.ts', import.meta.url))

/** Starts an app (a project's folder, or a folder app.asar of a package) on the stand-in, with that screen. */
export function startProgram(
  screen: ScreenCalls,
  appPath: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Program {
  const child = spawn(process.execPath, [main, appPath, ...args], {
    // A test without a page may never complete the start.
    env: { FAULTLINE_ELECTRON_TIMEOUT: '3600', ...env },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    serialization: 'advanced',
  })
  const port = portOf(child)
  serveCalls(port, screen)
  return {
    call: createCaller<AppCalls>(port).call,
    exitCode: once(child, 'exit').then(([code]) => code as number | null),
  }
}
