/**
 * Finds the node that owns a TCP socket, from Linux's /proc. Reading a table of sockets costs milliseconds however
 * few there are, so one reading serves many questions.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import type { NodeId } from '../../../core/model/identity.ts'

/** The processes that were started for each node. Their descendants, and the rest of their sessions, belong to it too. */
export type Roots = ReadonlyMap<NodeId, readonly number[]>

export interface DirectConnection {
  readonly from: NodeId
  readonly to: NodeId
  /** The port on which `to` listens. */
  readonly port: number
}

interface Row {
  /** An address and a port as /proc writes them, with IPv4-mapped addresses reduced to IPv4. */
  readonly local: string
  readonly remote: string
  readonly isListening: boolean
  /** The target of a file descriptor's link. */
  readonly socket: string
}

const listenState = '0A'
const mappedPrefix = /^0{16}(FFFF0000|0000FFFF)/

export class SocketTable {
  readonly #owners: ReadonlyMap<string, NodeId>
  #ipv4: readonly Row[] | undefined
  #ipv6: readonly Row[] | undefined

  constructor(roots: Roots) {
    this.#owners = new Map(
      [...nodesOfProcesses(roots)].flatMap(([pid, node]) =>
        socketsOf(pid).map((socket) => [socket, node] as const),
      ),
    )
  }

  /** The node that has connected from one local port to another; null if none has, or if it has closed the socket. */
  callerOf(fromPort: number, toPort: number): NodeId | null {
    const matches = ({ local, remote, socket }: Row): boolean =>
      this.#owners.has(socket) && portOf(local) === fromPort && portOf(remote) === toPort
    // The JVM, among others, dials IPv4 addresses from IPv6 sockets.
    const row = this.#rowsIpv4.find(matches) ?? this.#rowsIpv6.find(matches)
    return row === undefined ? null : this.#owners.get(row.socket)!
  }

  /** The open connections from one node to a port on which another listens. */
  directConnections(): DirectConnection[] {
    const rows = [...this.#rowsIpv4, ...this.#rowsIpv6]
    const ends = new Set(rows.map(({ local, remote }) => `${local} ${remote}`))
    const owned = rows.filter(({ socket }) => this.#owners.has(socket))
    const listeners = owned.filter(({ isListening }) => isListening)
    return owned.flatMap(({ local, remote, socket }) => {
      // Both ends of a connection within this machine are in the table.
      if (!ends.has(`${remote} ${local}`)) return []
      const listener = listeners.find((row) => accepts(row.local, remote))
      if (listener === undefined) return []
      const [from, to] = [this.#owners.get(socket)!, this.#owners.get(listener.socket)!]
      return from === to ? [] : [{ from, to, port: portOf(remote) }]
    })
  }

  get #rowsIpv4(): readonly Row[] {
    return (this.#ipv4 ??= readRows('/proc/net/tcp'))
  }

  get #rowsIpv6(): readonly Row[] {
    return (this.#ipv6 ??= readRows('/proc/net/tcp6'))
  }
}

function accepts(listening: string, dialled: string): boolean {
  return listening === dialled || (/^0+:/.test(listening) && portOf(listening) === portOf(dialled))
}

function portOf(address: string): number {
  return parseInt(address.slice(-4), 16)
}

function readRows(path: string): Row[] {
  const lines = orElse(() => readFileSync(path, 'latin1'), '').split('\n')
  return lines.slice(1, -1).map((line) => {
    const [, local = '', remote = '', state, , , , , , inode] = line.trim().split(/ +/, 10)
    return {
      local: local.replace(mappedPrefix, ''),
      remote: remote.replace(mappedPrefix, ''),
      isListening: state === listenState,
      socket: `socket:[${inode}]`,
    }
  })
}

function nodesOfProcesses(roots: Roots): Map<number, NodeId> {
  const heirs = new Map<number, number[]>()
  for (const name of readdirSync('/proc').filter((entry) => /^\d+$/.test(entry))) {
    const stat = orElse(() => readFileSync(`/proc/${name}/stat`, 'latin1'), '')
    // The program's name, in parentheses, may contain anything.
    const [, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ', 4)
    for (const id of [Number(parent), Number(session)]) {
      if (!heirs.has(id)) heirs.set(id, [])
      heirs.get(id)!.push(Number(name))
    }
  }
  const found = new Map([...roots].flatMap(([node, pids]) => pids.map((pid) => [pid, node] as const)))
  for (const [pid, node] of found)
    for (const heir of heirs.get(pid) ?? []) if (!found.has(heir)) found.set(heir, node)
  return found
}

function socketsOf(pid: number): string[] {
  return orElse(() => readdirSync(`/proc/${pid}/fd`), [])
    .map((descriptor) => orElse(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`), ''))
    .filter((target) => target.startsWith('socket:'))
}

/** A process may end, or close a file, while it is read. */
function orElse<T>(read: () => T, otherwise: T): T {
  try {
    return read()
  } catch {
    return otherwise
  }
}
