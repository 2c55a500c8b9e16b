import type { Experiment } from '../core/experiment/experiment.ts'
import type { SystemRound } from '../core/model/external/system-round.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { UserError } from './user-error.ts'

/**
 * The processes that an external run starts or connects to. A process cannot be sandboxed, so a launch is never
 * part of an experiment: only the command line or the user's own entry in the editor supplies one.
 */
export type Launch = MaelstromLaunch | EtcdLaunch | ModuleLaunch

/** An adapter, for the protocol `system`. */
export interface ModuleLaunch {
  readonly system: 'module'
  readonly path: string
  /** With it, episodes of faults are played, and end the run. */
  readonly round?: SystemRound
}

export interface Program {
  /** A path, or a name on PATH. It is started without a shell. */
  readonly bin: string
  readonly args: readonly string[]
}

export interface MaelstromLaunch extends Program {
  readonly system: 'maelstrom'
  /** How long a node may take to answer `init`. The default is Maelstrom's 10 s. */
  readonly setupTimeoutMs?: number
  /** Called for each message of the program's protocol, when it is sent and when it is received. */
  readonly onWire?: (direction: 'send' | 'recv', message: object) => void
}

/** A command as it would be typed in a POSIX shell, for `Experiment.launched`. */
export function launchText(words: readonly string[]): string {
  const quoted = words.map((word) =>
    /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`,
  )
  return quoted.join(' ').slice(0, 10_000)
}

export interface EtcdLaunch {
  readonly system: 'etcd'
  /** The user's cluster. If omitted, Faultline starts a local cluster with the `etcd` on PATH. */
  readonly cluster?: EtcdCluster
}

/** A cluster that the user runs. Only headless runs connect to one. */
export interface EtcdCluster {
  /** One origin for each node, such as `https://db1.example:2379`. */
  readonly endpoints: readonly string[]
  /** The prefix of every key of the run. It must not be in use, and ends with a slash. */
  readonly prefix: string
  readonly credentials?: { readonly name: string; readonly password: string } | undefined
  /** PEM text: the authority to trust, and the client's certificate and key. */
  readonly certificates?: { readonly [part in 'ca' | 'cert' | 'key']?: string | undefined } | undefined
  /** Called if the keys could not be removed at the end. */
  readonly onKeysLeft: (problem: string) => void
  /** Called if the user may not read the members' status; no roles are then recorded. */
  readonly onStatusRefused?: () => void
}

/**
 * Returns the launch of an experiment that needs no input from the user, which is a local etcd cluster. `launched`
 * records the endpoints of a user's cluster.
 */
export function localLaunch({ protocol, launched }: Experiment): Launch | undefined {
  if (protocol !== 'etcd') return undefined
  if (launched === undefined) return { system: 'etcd' }
  throw new UserError(textFor('etcd.storedEndpointsNotUsed', { endpoints: launched }))
}
