/**
 * Separates a node's memory from the parts of its state that come from the run's setup: settings, the rule table
 * (which holds injected bugs), the state machine and the authenticator. The memory is plain data, so it can be
 * copied, stored and resumed under another setup.
 */
import { prngFrom, type Prng, type PrngState } from '../../base/prng.ts'

/** The members that `create` takes from the setup. They have the same names in every protocol, and are not memory. */
const setupNames = ['authenticator', 'dialect', 'machine', 'quorum', 'rules', 'say', 'settings']
/** The members that hold the pending effects of a step. They are not memory either. */
const transientNames = ['effects', 'out']
const excludedNames: ReadonlySet<string> = new Set([...setupNames, ...transientNames])
/** The members that hold the nested state of another protocol or of a detector. */
const innerNames: ReadonlySet<string> = new Set(['context', 'detector', 'inner', 'member', 'parts', 'state'])
/** The node's own PRNG stream. The memory stores its position. */
const prngMemberName = 'chance'

type Members = { [name: string]: unknown }

/** A state that lives in another JavaScript engine, so its memory must be copied out and in. */
export abstract class OpaqueState {
  abstract save(): unknown
  abstract restore(memory: unknown): void
  /** Frees the state in that engine. */
  abstract release(): void
}

/** A node's state without the members from its setup. It shares its data with the state. */
export function memoryOf(state: unknown): unknown {
  if (state instanceof OpaqueState) return state.save()
  if (state instanceof Map) return new Map([...state].map(([key, value]) => [key, memoryOf(value)]))
  if (!isRecord(state)) return state
  const memory: Members = {}
  for (const [name, value] of Object.entries(state))
    if (name === prngMemberName) memory[name] = (value as Prng | null)?.state() ?? null
    else if (!excludedNames.has(name)) memory[name] = innerNames.has(name) ? memoryOf(value) : value
  return memory
}

/**
 * Writes the memory into a fresh state from `create`, in place, so that the node continues under the fresh state's
 * setup.
 */
export function restoreMemory(memory: unknown, fresh: unknown): unknown {
  if (fresh instanceof OpaqueState) {
    fresh.restore(memory)
    return fresh
  }
  if (memory instanceof Map && fresh instanceof Map) {
    for (const [key, value] of memory) fresh.set(key, restoreMemory(value, fresh.get(key)))
    return fresh
  }
  if (!isRecord(memory) || !isRecord(fresh)) return memory
  for (const [name, value] of Object.entries(memory))
    if (name === prngMemberName) fresh[name] = value === null ? null : prngFrom(value as PrngState)
    else fresh[name] = innerNames.has(name) ? restoreMemory(value, fresh[name]) : value
  return fresh
}

function isRecord(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
