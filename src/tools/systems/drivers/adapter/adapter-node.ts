/** One node of a system that an adapter describes: its folder, its processes, its log and its role. */
import { mkdirSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { remove } from '#platform/files.ts'
import { reasonOf, UserError } from '../../../../contract/user-error.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { RoleNote } from '../../../../core/model/note.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { formatText } from '../../../../core/text/format.ts'
import { stderrNote, type PushEffects, type SystemContext } from '../external-system.ts'
import { LastLines } from '../last-lines.ts'
import type { LoopbackNetwork } from '../network/loopback-network.ts'
import { loopback } from '../network/ports.ts'
import type { NodeProcess } from '../node-process.ts'
import type { AdapterDescription, NodeCommand, Role } from './adapter-calls.ts'
import { AdapterError, within, type AdapterProcess } from './adapter-process.ts'

export interface Cluster {
  readonly context: SystemContext
  readonly adapter: AdapterProcess
  readonly description: AdapterDescription
  readonly network: LoopbackNetwork
  /** A process of the node has exited by itself. `problem` is a sentence about it. */
  onExit(node: AdapterNode, problem: CatalogueText): void
}

/** The resolution of role changes in the trace. */
export const pollMs = 100
const roleMsMax = 2_000
const watcher = 'watcher'
/** Enough for an error's message and its stack trace. */
const logLinesMax = 20
/** The time for which the port of a killed process may still be open. */
const portReleaseMsMax = 5_000

export class AdapterNode {
  readonly id: NodeId
  readonly folder: string
  /** Null while the node is down. */
  push: PushEffects | null = null
  /** Its last claim. A node that does not answer keeps it. */
  role: Role | null = null
  /** The time at which that claim was first seen. */
  roleSinceMs = 0
  /** The writes that it has acknowledged in this run. */
  writeCount = 0
  /** How its last action ended; null before one has. */
  actionEnd: 'returned' | 'failed' | null = null
  /** Whether it has been started again, and has not been ready since. */
  isRestarting = false
  /** Why the node is not ready; null if it is. */
  problem: CatalogueText | null = textFor('adapter.notStarted')
  /** Whether `connect` has succeeded since its last start. */
  hasConnected = false
  readonly #cluster: Cluster
  readonly #processes = new Set<NodeProcess>()
  readonly #lastLines = new LastLines(logLinesMax)
  #isPrepared = false
  #hasRun = false

  constructor(id: NodeId, cluster: Cluster) {
    this.id = id
    this.folder = join(cluster.context.processes.folder, id)
    this.#cluster = cluster
  }

  /** Resolves when the processes run, which is before the node is ready. */
  async start(push: PushEffects): Promise<void> {
    const { adapter, description, network, context } = this.#cluster
    this.push = push
    this.isRestarting = this.#hasRun
    this.#lastLines.forgetErrors()
    if (this.#hasRun) await this.#awaitFreePorts()
    this.#hasRun = true
    await network.accept(this.id)
    if (!this.#isPrepared) {
      this.#changeFolder(() => mkdirSync(this.folder, { recursive: true }))
      await this.#require('prepare', within(description.startTimeoutMs, adapter.call('prepare', this.id)))
      this.#isPrepared = true
    }
    const commands = await this.#require(
      'start',
      within(description.startTimeoutMs, adapter.call('commands', this.id)),
    )
    for (const command of commands)
      await this.#spawn(command, (exit, { wasKilled }) =>
        wasKilled ? this.abort(exitText(command, exit)) : this.#cluster.onExit(this, exitText(command, exit)),
      )
    this.#watch(push).catch((error: unknown) => context.abort(this.id, this.error(reasonOf(error)).sentence))
  }

  /** Runs a command to its end. Resolves with the reason why it failed, or null. */
  exec(command: readonly string[]): Promise<string | null> {
    return new Promise((resolve) => {
      const onExit = (exit: CatalogueText, { exitCode }: NodeProcess): void =>
        resolve(exitCode === 0 ? null : `${command[0]} ${formatText(exit, 'en')}`)
      this.#spawn({ command }, onExit).catch((error: unknown) =>
        this.#cluster.context.abort(this.id, reasonOf(error)),
      )
    })
  }

  /** Returns the number of processes that were started for the node and got the signal. */
  async signal(what: 'kill' | 'pause' | 'resume'): Promise<number> {
    const processes = [...this.#processes]
    if (what === 'kill') {
      this.stopWatching()
      this.#processes.clear()
      this.#cluster.network.refuse(this.id)
    }
    await Promise.all(processes.map(async (process) => process[what]()))
    if (what === 'kill') this.#cluster.adapter.tell('disconnect', this.id)
    return processes.length
  }

  /** Removes the folder of a node that is down. The next start prepares it again. */
  wipe(): void {
    this.#changeFolder(() => remove(this.folder))
    this.#isPrepared = false
  }

  stopWatching(): void {
    this.push = null
    this.role = null
    this.hasConnected = false
    this.problem = textFor('adapter.notStarted')
  }

  /** The end of its log. */
  get lastLines(): string {
    return this.#lastLines.text
  }

  /** A problem with the node's name and the end of its log. */
  error(problem: CatalogueText): UserError {
    return new UserError(this.#lastLines.appendTo(textFor('adapter.nodeProblem', { node: this.id, problem })))
  }

  abort(problem: CatalogueText): void {
    this.#cluster.context.abort(this.id, this.error(problem).sentence)
  }

  async #spawn(
    { command: [program, ...args], env = {} }: NodeCommand,
    onExit: (exit: CatalogueText, process: NodeProcess) => void,
  ): Promise<void> {
    const { context, description } = this.#cluster
    const { install } = description
    const missing = textFor('adapter.missingProgram', { program: program! })
    const started: NodeProcess = await context.processes
      .spawn({
        node: this.id,
        command: program!,
        args,
        env,
        cwd: this.folder,
        isInterrupted: true,
        whenMissing:
          install === null ? missing : textFor('adapter.installHint', { problem: missing, install }),
        onStderr: (line) => {
          this.#lastLines.add(line)
          this.push?.([stderrNote(line)])
        },
        onExit: (exit) => {
          this.#processes.delete(started)
          onExit(exit, started)
        },
      })
      .catch((error: unknown) => {
        throw error instanceof UserError ? this.error(error.sentence) : error
      })
    this.#processes.add(started)
  }

  async #require<T>(member: string, call: Promise<T>): Promise<T> {
    try {
      return await call
    } catch (error) {
      throw this.error(error instanceof AdapterError ? failureText(member, error) : reasonOf(error))
    }
  }

  #changeFolder(change: () => void): void {
    try {
      change()
    } catch (error) {
      throw this.error(textFor('adapter.folderFailed', { reason: reasonOf(error) }))
    }
  }

  /** Polls the node until the incarnation ends. */
  async #watch(push: PushEffects): Promise<void> {
    const { adapter, description } = this.#cluster
    for (; this.push === push; await delay(pollMs)) {
      let member = 'connect'
      try {
        // Without `role`, a `connect` that only builds a URL would count as ready.
        if (!description.hasRoles && !(await this.#isListening())) {
          this.problem = textFor('adapter.notListening')
          continue
        }
        await within(roleMsMax, adapter.call('connect', this.id, watcher))
        if (this.push !== push) return
        this.hasConnected = true
        member = 'role'
        const role = description.hasRoles
          ? await within(roleMsMax, adapter.call('role', this.id, watcher))
          : undefined
        if (this.push !== push) return
        this.problem = role === null ? textFor('adapter.noRole') : null
        if (role !== null) this.isRestarting = false
        if (role === undefined) return
        this.#setRole(role ?? (this.role && { ...this.role, leads: false }), push)
      } catch (error) {
        if (this.push !== push) return
        if (!(error instanceof AdapterError)) throw error
        this.problem = failureText(member, error)
        adapter.tell('cancel', this.id, watcher)
      }
    }
  }

  #setRole(role: Role | null, push: PushEffects): void {
    if (role === null || (role.leads === this.role?.leads && role.epoch === this.role.epoch)) return
    this.role = role
    this.roleSinceMs = this.#cluster.context.nowMs()
    const note: RoleNote = {
      kind: 'role',
      role: `system.role.${role.leads ? 'leader' : 'follower'}`,
      ...role,
    }
    push([{ kind: 'note', note }])
  }

  /** A node that cannot bind its port exits, which would be blamed on its recovery. */
  async #awaitFreePorts(): Promise<void> {
    const deadlineMs = performance.now() + portReleaseMsMax
    while (await this.#isListening()) {
      if (performance.now() > deadlineMs) throw this.error(textFor('adapter.portTaken'))
      await delay(pollMs)
    }
  }

  async #isListening(): Promise<boolean> {
    const { description, network } = this.#cluster
    for (const name of description.ports) if (await accepts(network.listenPort(this.id, name))) return true
    return false
  }
}

export function failureText(member: string, { message }: Error): CatalogueText {
  return textFor('adapter.failed', { member, reason: message })
}

function exitText({ command: [program] }: NodeCommand, problem: CatalogueText): CatalogueText {
  return textFor('adapter.programExited', { program: program!, problem })
}

function accepts(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: loopback, port }, () => {
      socket.destroy()
      resolve(true)
    })
    socket.on('error', () => resolve(false))
  })
}
