import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { onParentExit } from './abandonment.mjs'
import { localize } from './announcement.mjs'
import { root } from './repository.mjs'

/**
 * Signals that are forwarded to the child. Ctrl-C at a terminal already reaches the child, which would treat a second
 * SIGINT as a forced stop.
 */
const forwardedSignals = ['SIGINT', 'SIGTERM', 'SIGHUP']
const reachesChildDirectly = (signal) => signal === 'SIGINT' && process.stdin.isTTY

/**
 * Ctrl+C reaches both processes, and any thread may take the signal, so Node can report the child's failure first.
 * Nothing shows that a signal is still on its way, so a failure is held back for this long.
 */
const lateSignalMs = 100

let interruptSignal

/**
 * Whether the bootstrap received a stop signal while it ran a program. If so, that program's failure is not an error.
 */
export function isInterrupted() {
  return interruptSignal !== undefined
}

/** Ends the command, with a shell's exit code for the signal, if the bootstrap was asked to stop. */
export function stopIfInterrupted() {
  if (!isInterrupted()) return
  const message = localize(
    'interrupted. Run the command again to continue.',
    '已中断。重新运行该命令即可继续。',
  )
  throw Object.assign(new Error(message), { exitCode: 128 + constants.signals[interruptSignal] })
}

/**
 * Runs a program to completion and returns `{ code, signal, timedOut }`. As in a shell, `code` is 128 + the signal
 * number if a signal ended the program. With `timeoutMs` the program gets its own process group where the system
 * supports that, so that its subprocesses are killed with it. Aborting `killSignal` kills it, and with `killsOnStop` so
 * does Ctrl+C.
 */
export function runChild(
  file,
  args,
  {
    stdio = 'inherit',
    env = process.env,
    timeoutMs,
    killSignal,
    killsOnStop = false,
    shell = false,
    cwd = root,
  } = {},
) {
  return new Promise((resolve) => {
    const ownGroup = timeoutMs !== undefined && process.platform !== 'win32'
    const child = spawn(file, args, { cwd, stdio, env, shell, detached: ownGroup })
    const kill = (signal) => {
      try {
        if (ownGroup) process.kill(-child.pid, signal)
        else child.kill(signal)
      } catch {
        // The child has already exited.
      }
    }
    killSignal?.addEventListener('abort', () => kill('SIGKILL'))
    const forward = (signal) => {
      interruptSignal = signal
      if (killsOnStop) kill('SIGKILL')
      else if (ownGroup || !reachesChildDirectly(signal)) kill(signal)
    }

    let timedOut = false
    const timer =
      timeoutMs === undefined
        ? undefined
        : setTimeout(() => {
            timedOut = true
            kill('SIGKILL')
          }, timeoutMs)

    const stopPolling = onParentExit(() => forward('SIGTERM'))
    const settle = (result) => {
      clearTimeout(timer)
      stopPolling()
      for (const signal of forwardedSignals) process.removeListener(signal, forward)
      resolve(result)
    }
    for (const signal of forwardedSignals) process.on(signal, forward)
    child.on('error', (error) => settle({ code: 127, signal: null, timedOut, error }))
    child.on('exit', (code, signal) => {
      const result = { code: code ?? 128 + constants.signals[signal], signal, timedOut }
      if (result.code === 0 || isInterrupted()) settle(result)
      else setTimeout(settle, lateSignalMs, result)
    })
  })
}
