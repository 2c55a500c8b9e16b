/** Faultline's end of the process that runs an adapter. Whatever the adapter does, the run can still be saved. */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { workerEntry } from '#platform/worker-entry.ts'
import { UserError } from '../../../../contract/user-error.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import type { Config } from '../../../../core/protocol/contract.ts'
import type { DescribedSystem } from '../../../../core/protocol/_external/system-manifest.ts'
import { problemAt, textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { proxyMethod } from '../network/loopback-network.ts'
import type { NodeProcess } from '../node-process.ts'
import { ProcessGroups } from '../process-groups.ts'
import { isWindows } from '../process-signals.ts'
import {
  lineMark,
  type AdapterCalls,
  type AdapterDescription,
  type AdapterMessage,
  type CallMessage,
} from './adapter-calls.ts'

const loadMsMax = 60_000

/** The adapter's code threw or took too long. Unlike after a `UserError`, a later call may succeed. */
export class AdapterError extends Error {}

export interface AdapterListener {
  onLog(line: string): void
  /** Resolves with the reason why the command failed, or null. */
  onExec(node: NodeId, command: readonly string[]): Promise<string | null>
  onNote?(note: SystemNote): void
}

interface PendingCall {
  resolve(value: unknown): void
  reject(error: Error): void
}

export class AdapterProcess {
  readonly #path: string
  readonly #listener: AdapterListener
  readonly #calls = new Map<number, PendingCall>()
  #process: NodeProcess | null = null
  #callCount = 0
  #failure: UserError | null = null

  constructor(path: string, listener: AdapterListener) {
    this.#path = path
    this.#listener = listener
  }

  /** Starts the process and loads the adapter. */
  async load(processes: ProcessGroups, config: Config): Promise<AdapterDescription> {
    try {
      if (statSync(this.#path, { throwIfNoEntry: false })?.isFile() !== true)
        throw new UserError(textFor('adapter.noSuchFile'))
      this.#process = await processes.spawn({
        command: process.execPath,
        args: [fileURLToPath(workerEntry('adapter', import.meta.url)), resolve(this.#path)],
        cwd: process.cwd(),
        onStdout: (line) => this.#onLine(line),
        onStderr: (line) => this.#listener.onLog(line),
        onExit: (problem) => this.#fail(this.#process!.withLastLines(textFor('adapter.exited', { problem }))),
      })
      return await within(loadMsMax, this.call('describe', config))
    } catch (error) {
      if (!(error instanceof UserError || error instanceof AdapterError)) throw error
      const problem =
        error instanceof UserError ? error.sentence : textFor('adapter.cannotLoad', { reason: error.message })
      throw new UserError(problemAt(this.#path, problem))
    }
  }

  /** Rejects with an `AdapterError`, or with a `UserError` if the adapter is wrong or its process has ended. */
  call<K extends keyof AdapterCalls>(
    name: K,
    ...args: Parameters<AdapterCalls[K]>
  ): Promise<ReturnType<AdapterCalls[K]>> {
    if (this.#failure !== null) return Promise.reject(this.#failure)
    const id = ++this.#callCount
    this.#process?.write(`${JSON.stringify([id, name, ...args] satisfies CallMessage)}\n`)
    return new Promise((resolve, reject) => this.#calls.set(id, { resolve, reject }))
  }

  /** A call without a result. If the process has ended, the next `call` says so. */
  tell<K extends 'cancel' | 'disconnect' | 'finishExec'>(
    name: K,
    ...args: Parameters<AdapterCalls[K]>
  ): void {
    this.call(name, ...args).catch(() => undefined)
  }

  /** Rejects every call, so that no timer waits for one. */
  close(): void {
    this.#fail(UserError.stopped().sentence)
  }

  #fail(problem: CatalogueText): void {
    this.#failure ??= new UserError(problem)
    for (const call of this.#calls.values()) call.reject(this.#failure)
    this.#calls.clear()
  }

  #onLine(line: string): void {
    if (line === '') return
    if (!line.startsWith(`${lineMark}{"kind":`)) return this.#listener.onLog(line.slice(0, 2_000))
    const message = JSON.parse(line.slice(lineMark.length)) as AdapterMessage
    if (message.kind === 'note') return this.#listener.onNote?.(message.note)
    const { id } = message
    if (message.kind === 'exec')
      return void this.#listener
        .onExec(message.node, message.command)
        .then((error) => this.tell('finishExec', id, error))
    const call = this.#calls.get(id)
    this.#calls.delete(id)
    if (message.kind === 'returned') call?.resolve(message.value)
    else
      call?.reject(
        message.kind === 'threw' ? new AdapterError(message.error) : new UserError(message.problem),
      )
  }
}

/** Loads an adapter only to describe it. */
export async function describeSystem(
  path: string,
  config: Config,
  signal?: AbortSignal,
): Promise<DescribedSystem> {
  const processes = new ProcessGroups()
  const adapter = new AdapterProcess(path, { onLog: () => undefined, onExec: () => Promise.resolve(null) })
  const stop = (): void => adapter.close()
  signal?.addEventListener('abort', stop)
  try {
    const {
      ports: _,
      install: _i,
      hasForm: _f,
      startTimeoutMs: _s,
      addressing,
      ...manifest
    } = await adapter.load(processes, config)
    return { ...manifest, network: proxyMethod(addressing), canPause: !isWindows }
  } finally {
    signal?.removeEventListener('abort', stop)
    await processes.close()
  }
}

/** Rejects with an `AdapterError` if the call takes longer. */
export function within<T>(ms: number, call: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new AdapterError(`no answer within ${ms / 1000} s`)), ms)
    call.finally(() => clearTimeout(timer)).then(resolve, reject)
  })
}
