import type { systemWorkloads } from '../../model/external/system-bounds.ts'
import type { Config } from '../contract.ts'

/** The `protocol` of an experiment on a real system that an adapter starts. */
export const systemProtocol = 'system'

/**
 * An adapter's description of its system, for one run's settings. It is plain data without a path or a command, so a
 * run file opens without the adapter and can never start one.
 */
export interface SystemManifest {
  readonly name: string
  readonly nodes: number
  /** The defaults. */
  readonly settings: Config
  /** The first is the default. */
  readonly workloads: readonly (typeof systemWorkloads)[number][]
  readonly hasCas: boolean
  readonly hasRoles: boolean
  readonly actions: readonly string[]
  readonly serves: 'any' | 'leaders'
  /** The checks and isolation levels that decide the exit code; null: the workload's usual check. */
  readonly promises: readonly string[] | null
  /** The quiet period before the final reads. */
  readonly settleMs: number
  /** How the proxies tell callers apart. With `none`, the nodes connect directly, and there are no network faults. */
  readonly network: 'socket' | 'per-peer' | 'none'
}

/** The manifest, with what only the plan of a test needs. */
export interface DescribedSystem extends SystemManifest {
  /** 0 if no node takes over by itself; null if the adapter does not say. */
  readonly failoverMs: number | null
  /** The action that makes a follower the leader; null if the adapter names none. */
  readonly failoverAction: string | null
  /** Whether this platform can pause processes. */
  readonly canPause: boolean
}

/** A setting whose default is text stays text, although `--set config.w=1` gives a number. */
export function typedConfig(config: Config, defaults: Config): Config {
  return Object.fromEntries(
    Object.entries(config).map(([name, value]) => [
      name,
      typeof defaults[name] === 'string' ? String(value) : value,
    ]),
  )
}
