/** Starts the processes of a run, each in a group of its own, and makes sure that none outlives the run. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { temporaryFolder } from '#platform/folders.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { throwIfAborted } from '../../../platform/event-loop.ts'
import {
  findProgram,
  shebangInterpreter,
  pathVariables,
  detectMachine,
  type Machine,
} from './find-program.ts'
import { NodeProcess, type ProcessListener } from './node-process.ts'
import { processWaits, type Waits } from './overload-watch.ts'
import { isWindows, killTagged, tagVariable } from './process-signals.ts'
import { Watchdog } from './watchdog.ts'

export interface ProcessOptions extends ProcessListener {
  /** The node that the process runs. */
  readonly node?: NodeId
  /** A path, or a name on PATH. A script is started through its interpreter. */
  readonly command: string
  readonly args: readonly string[]
  /** Replaces or, if undefined, removes these variables of Faultline's environment. */
  readonly env?: NodeJS.ProcessEnv
  /** The default is the run's temporary folder. */
  readonly cwd?: string
  /** Replaces the general message for a program that does not exist. */
  readonly whenMissing?: CatalogueText
  /** At the end of the run, the process gets SIGINT before it is killed. */
  readonly isInterrupted?: boolean
}

export class ProcessGroups {
  readonly #folder = temporaryFolder()
  readonly #processes = new Set<NodeProcess>()
  readonly #interrupted = new Set<NodeProcess>()
  readonly #running = new Map<number, ChildProcessWithoutNullStreams>()
  readonly #nodes = new Map<number, NodeId>()
  /** The prefix of every process tag of this run. */
  readonly #runTag = `${randomUUID()}/`
  readonly #closing = new AbortController()
  #watchdog: Watchdog | null = null
  #machine: Promise<Machine> | null = null
  #isReading = true

  /** A temporary folder that lasts as long as the run. */
  get folder(): string {
    return this.#folder.path
  }

  /** Refuses a program that is missing or not executable. */
  async spawn({
    node,
    command,
    args,
    env,
    cwd = this.folder,
    whenMissing,
    isInterrupted = false,
    ...listener
  }: ProcessOptions): Promise<NodeProcess> {
    const machine = await (this.#machine ??= detectMachine())
    throwIfAborted(this.#closing.signal)
    const program = findProgram(command, args, cwd, machine)
    if (program === null) throw startError(command, { code: 'ENOENT' }, whenMissing)
    if (!isWindows) this.#watchdog ??= new Watchdog(this.#runTag, this.folder)
    const tag = `${this.#runTag}${this.#processes.size}/`
    try {
      const options = {
        cwd,
        env: { ...process.env, ...pathVariables(machine), ...env, ...program.env, [tagVariable]: tag },
        detached: !isWindows,
        windowsHide: true,
        windowsVerbatimArguments: program.isVerbatim === true,
      }
      const child = spawn(program.file, program.args, options)
      if (child.pid === undefined) throw (await once(child, 'error'))[0]
      if (node !== undefined) this.#nodes.set(child.pid, node)
      const started = new NodeProcess(child, child.pid, tag, listener)
      if (isInterrupted) this.#interrupted.add(started)
      return this.#watch(started, child, tag)
    } catch (error) {
      const interpreter =
        (error as NodeJS.ErrnoException).code === 'ENOENT' && shebangInterpreter(program.file)
      if (typeof interpreter === 'string')
        throw new UserError(problemAt(command, textFor('process.missingInterpreter', { interpreter })))
      throw startError(command, error as NodeJS.ErrnoException, whenMissing)
    }
  }

  /** The time that each thread of a running node has waited for a CPU. */
  waitsOf(node: NodeId): Waits {
    return new Map(this.pidsOf(node).flatMap((pid) => [...processWaits(pid)]))
  }

  /** The running processes that were started for a node. */
  pidsOf(node: NodeId): number[] {
    return [...this.#nodes].flatMap(([pid, owner]) => (owner === node ? [pid] : []))
  }

  /** Stops all processes of a node. Returns their ids, or null if one still runs after that time. */
  async stop(node: NodeId, waitMsMax: number): Promise<number[] | null> {
    const own = [...this.#processes].filter(({ pid }) => this.#nodes.get(pid) === node)
    const stopped = await Promise.all(own.map((nodeProcess) => nodeProcess.stop(waitMsMax)))
    return stopped.every((ids) => ids !== null) ? stopped.flat() : null
  }

  /** While their output is not read, the processes block as soon as their pipes are full. */
  setReading(isReading: boolean): void {
    this.#isReading = isReading
    for (const { stdout, stderr } of this.#running.values())
      for (const stream of [stdout, stderr]) stream[isReading ? 'resume' : 'pause']()
  }

  /** Kills every process, waits for them, and removes the folder. */
  async close(): Promise<void> {
    this.#closing.abort()
    await Promise.all(
      [...this.#processes].map((one) => (this.#interrupted.has(one) ? one.interrupt() : one.kill())),
    )
    const watchdog = this.#watchdog
    this.#watchdog = null
    await watchdog?.stop()
    this.#folder.remove()
  }

  #watch(started: NodeProcess, child: ChildProcessWithoutNullStreams, tag: string): NodeProcess {
    const update = (): void => this.#watchdog?.watch([...this.#running.keys()])
    this.#processes.add(started)
    this.#running.set(started.pid, child)
    if (!this.#isReading) this.setReading(false)
    update()
    void started.exited.then(() => {
      killTagged(tag)
      this.#running.delete(started.pid)
      this.#nodes.delete(started.pid)
      update()
    })
    return started
  }
}

function startError(
  command: string,
  { code, message = '' }: Partial<NodeJS.ErrnoException>,
  whenMissing?: CatalogueText,
): UserError {
  if (code === 'ENOENT')
    return new UserError(whenMissing ?? problemAt(command, textFor('process.noSuchProgram')))
  if (code === 'EACCES') return new UserError(problemAt(command, textFor('process.notExecutable')))
  return new UserError(problemAt(command, textFor('process.cannotStart', { code: code ?? message })))
}
