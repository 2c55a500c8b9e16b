/**
 * A shell that cleans up after a run if Faultline is killed, even by SIGKILL. Not needed on Windows, where Node puts
 * its children into a job object that ends with the parent.
 *
 * A process survives if the watchdog is killed too, or if it has left its group and, on Linux, replaced its environment
 * or its user. On Windows, a node's own children survive.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { tagVariable } from './process-signals.ts'

/**
 * The watchdog's script. Each input line lists the live process groups, and the input ends when Faultline exits. The
 * script then kills those groups and, where /proc exists, their descendants and all tagged processes. A tag alone is not
 * enough, because a server may overwrite its environment. It repeats until none is left, so that no process writes to
 * the folder after its removal.
 */
const script = `
trap "" HUP INT TERM
while read -r line; do groups=$line; done
kill_tree() {
  kill -s STOP "$1"
  for child in $(cat /proc/"$1"/task/*/children); do kill_tree "$child"; done
  kill -s KILL "$1"
}
for group in $groups; do kill_tree "$group"; kill -s KILL -- "-$group"; done
round=0
while [ $((round += 1)) -le 100 ]; do
  files=$(grep -lsF -e "$1" /proc/[0-9]*/environ)
  [ -n "$files" ] || break
  for file in $files; do id=\${file#/proc/}; kill -s KILL "\${id%/environ}"; done
done
rm -rf -- "$2"
`

export class Watchdog {
  readonly #shell: ChildProcess

  /** `runTag` is the prefix of the tags of the run's processes. */
  constructor(runTag: string, folder: string) {
    this.#shell = spawn('/bin/sh', ['-c', script, 'faultline-watchdog', `${tagVariable}=${runTag}`, folder], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    })
    // Errors are ignored: a run that ends normally cleans up without the watchdog.
    this.#shell.on('error', () => undefined)
    this.#shell.stdin?.on('error', () => undefined)
  }

  /** Replaces the list of process groups to kill. */
  watch(groups: readonly number[]): void {
    this.#shell.stdin?.write(`${groups.join(' ')}\n`)
  }

  /** Stops the watchdog without any cleanup. */
  async stop(): Promise<void> {
    if (this.#shell.kill('SIGKILL')) await once(this.#shell, 'exit')
  }
}
