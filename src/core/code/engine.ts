/**
 * The interface of the JavaScript engines that run a user's protocol, and the registry that maps each protocol to its
 * engine.
 */
import { required } from '../base/assert.ts'
import { sourceLines } from './bundle.ts'
import type { Guest } from './guest.ts'
import type { ProtocolCode } from './manifest.ts'
import { scriptName } from './module-loader.ts'
import type { CodeFailure } from './notes.ts'

export interface Engine {
  /** Throws a `CodeError` if the user's code fails. */
  call<N extends keyof Guest>(name: N, ...parameters: Parameters<Guest[N]>): ReturnType<Guest[N]>
  /** A faster form of `call('step', …)`. */
  readonly step?: Guest['step']
  /** For the determinism audit: after this many steps a node's state is moved to a fresh instance of the module. */
  readonly stepsPerInstance?: number
}

export class CodeError extends Error {
  readonly failure: CodeFailure
  /** The output of `console.log` in the failed call. */
  readonly logs: readonly string[]

  constructor(failure: CodeFailure, logs: readonly string[] = []) {
    super(failure.message)
    this.failure = { ...failure, message: failure.message.slice(0, 1_000) }
    this.logs = logs
  }
}

/** The line of the innermost frame in the protocol's source, or else of the member that was running. */
export function failedLine(stack: string, source: string, member: string | null): number | null {
  const [, line] = new RegExp(`${scriptName}:(\\d+)`).exec(stack) ?? []
  return line === undefined ? memberLine(source, member) : Number(line)
}

/** The line that defines a member of the protocol, as far as a text search can tell. */
export function memberLine(source: string, member: string | null): number | null {
  if (member === null) return null
  const lines = sourceLines(source)
  const name = RegExp.escape(member)
  const definition = new RegExp(`(^|[{,]|async|function)\\s*['"]?${name}['"]?\\s*[:(]`)
  const start = Math.max(
    0,
    lines.findIndex((line) => line.includes('export default')),
  )
  const index = lines.findIndex((line, i) => i >= start && definition.test(line))
  const found = index === -1 ? lines.findIndex((line) => definition.test(line)) : index
  return found === -1 ? null : found + 1
}

/** The sandboxes that this thread has loaded, by source. Code from an experiment runs nowhere else. */
export const sandboxes = new Map<string, Engine>()

const assigned = new WeakMap<ProtocolCode, Engine>()

/** A copy of the code that runs in the given engine. The assignment does not survive serialization. */
export function withEngine(code: ProtocolCode, engine: Engine): ProtocolCode {
  const copy = { ...code }
  assigned.set(copy, engine)
  return copy
}

/** Returns the engine of the code, or null if the code has not been loaded in this thread. */
export function findEngine(code: ProtocolCode): Engine | null {
  return assigned.get(code) ?? sandboxes.get(code.source) ?? null
}

export function engineOf(code: ProtocolCode): Engine {
  return required(findEngine(code), `The code of ${code.manifest.name} was not loaded before it was run.`)
}
