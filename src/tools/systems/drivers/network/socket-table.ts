/**
 * Finds the node that owns a socket, from Linux's /proc or elsewhere from `lsof`. Reading a table of sockets costs
 * milliseconds however few there are, so one reading serves many questions.
 */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import type { NodeId } from '../../../../core/model/identity.ts'
import { familyOf, listProcesses, tryRead } from '../process-table.ts'

/** The processes that were started for each node. Their descendants, and the rest of their sessions, belong to it too. */
export type Roots = ReadonlyMap<NodeId, readonly number[]>

export interface DirectConnection {
  readonly from: NodeId
  readonly to: NodeId
  /** The port on which `to` listens. */
  readonly port: number
}

export interface Socket {
  readonly protocol: 'tcp' | 'udp'
  /** `host:port`, with `*` for any host. Hosts are comparable only within one table. */
  readonly local: string
  readonly remote: string
  readonly isListening: boolean
  /** Null if no node owns it. */
  readonly owner: NodeId | null
}

const listenState = '0A'
const mappedPrefix = /^0{16}(FFFF0000|0000FFFF)/
const lsofMsMax = 10_000

export class SocketTable {
  readonly #processes: ReadonlyMap<number, NodeId> | null
  /** By the target of a file descriptor's link. */
  readonly #owners = new Map<string, NodeId>()
  readonly #files = new Map<string, readonly Socket[]>()
  /** Whether a process of a node hides its files, as one of another user does. */
  #isPartial = false

  constructor(roots: Roots) {
    this.#processes = nodesOfProcesses(roots)
    for (const [pid, node] of this.#processes ?? []) {
      const targets = openFilesOf(pid)
      this.#isPartial ||= targets === null
      for (const target of targets ?? []) if (target.startsWith('socket:')) this.#owners.set(target, node)
    }
  }

  /** The node that has connected from one local port to another; null if none has, or if it has closed the socket. */
  callerOf(fromPort: number, toPort: number): NodeId | null {
    const matches = ({ local, remote, owner }: Socket): boolean =>
      owner !== null && portOf(local) === fromPort && portOf(remote) === toPort
    // The JVM, among others, dials IPv4 addresses from IPv6 sockets.
    return (this.#read('tcp').find(matches) ?? this.#read('tcp6').find(matches))?.owner ?? null
  }

  /** A list with every socket of the nodes, or null if the platform cannot show them. */
  async all(): Promise<readonly Socket[] | null> {
    if (this.#processes === null || this.#isPartial) return null
    // The proxy always listens, so a table without a row is no table.
    if (this.#read('tcp').length === 0) return listWithLsof(this.#processes)
    return (['tcp', 'tcp6', 'udp', 'udp6'] as const).flatMap((name) => this.#read(name))
  }

  #read(name: `${Socket['protocol']}${'' | '6'}`): readonly Socket[] {
    const known = this.#files.get(name)
    if (known !== undefined) return known
    const lines = (tryRead(() => readFileSync(`/proc/net/${name}`, 'latin1')) ?? '').split('\n')
    const sockets = lines.slice(1, -1).map((line): Socket => {
      const [, local = '', remote = '', state, , , , , , inode] = line.trim().split(/ +/, 10)
      return {
        protocol: name.startsWith('tcp') ? 'tcp' : 'udp',
        local: procAddress(local),
        remote: procAddress(remote),
        isListening: state === listenState,
        owner: this.#owners.get(`socket:[${inode}]`) ?? null,
      }
    })
    this.#files.set(name, sockets)
    return sockets
  }
}

/** The open TCP connections from one node to a port on which another listens. */
export function directConnections(sockets: readonly Socket[]): DirectConnection[] {
  const rows = sockets.filter(({ protocol }) => protocol === 'tcp')
  const ends = new Set(rows.map(({ local, remote }) => `${local} ${remote}`))
  const listeners = rows.filter(({ isListening, owner }) => isListening && owner !== null)
  return rows.flatMap(({ local, remote, owner: from }) => {
    // Both ends of a connection within this machine are in the table.
    if (from === null || !ends.has(`${remote} ${local}`)) return []
    const to = listeners.find((row) => [remote, `*:${portOf(remote)}`].includes(row.local))?.owner ?? from
    return from === to ? [] : [{ from, to, port: portOf(remote) }]
  })
}

/** The nodes with a UDP socket. One that is connected to itself, like PostgreSQL's for statistics, reaches no peer. */
export function udpOwners(sockets: readonly Socket[]): NodeId[] {
  return sockets.flatMap(({ protocol, local, remote, owner }) =>
    protocol === 'udp' && local !== remote && owner !== null ? [owner] : [],
  )
}

/** Its exit code is 1 whenever a process has no socket, so the listing counts only if it shows one of this process. */
export async function listWithLsof(processes: ReadonlyMap<number, NodeId>): Promise<Socket[] | null> {
  const args = ['-nPw', '-a', '-i', '-p', [process.pid, ...processes.keys()].join(','), '-F', 'pfPnT']
  const output = await new Promise<string>((resolve) =>
    execFile('lsof', args, { timeout: lsofMsMax, maxBuffer: Infinity }, (error, stdout) =>
      resolve(error?.killed === true ? '' : stdout),
    ),
  )
  const sockets = output.split(/^p/m).flatMap((listing) => {
    const [pid, ...files] = listing.split(/^f/m)
    return files.map((file): Socket => {
      const [local = '', remote = ''] = (/^n(.*)$/m.exec(file)?.[1] ?? '').split('->')
      return {
        protocol: /^PUDP/m.test(file) ? 'udp' : 'tcp',
        local: lsofAddress(local),
        remote: lsofAddress(remote),
        isListening: /^TST=LISTEN$/m.test(file),
        owner: processes.get(Number(pid)) ?? null,
      }
    })
  })
  return sockets.some(({ owner, isListening }) => owner === null && isListening) ? sockets : null
}

/** /proc writes hexadecimal numbers. An IPv4-mapped address is reduced to IPv4. */
function procAddress(text: string): string {
  const host = text.slice(0, -5).replace(mappedPrefix, '')
  return `${/^0+$/.test(host) ? '*' : host}:${parseInt(text.slice(-4), 16)}`
}

function lsofAddress(text: string): string {
  return text.replace(/^\[::(?:ffff:)?(\d+(?:\.\d+){3})\]/, '$1')
}

function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(':') + 1))
}

function nodesOfProcesses(roots: Roots): Map<number, NodeId> | null {
  const all = listProcesses()
  if (all === null) return null
  return new Map([...roots].flatMap(([node, pids]) => [...familyOf(all, pids)].map((pid) => [pid, node])))
}

/** Null if the process hides them. An exiting process hides them too, but has no command line. */
function openFilesOf(pid: number): string[] | null {
  let isHidden = false
  const attempt = <T>(read: () => T[]): T[] => {
    try {
      return read()
    } catch (error) {
      isHidden ||= (error as NodeJS.ErrnoException).code === 'EACCES'
      return []
    }
  }
  const targets = attempt(() => readdirSync(`/proc/${pid}/fd`)).flatMap((descriptor) =>
    attempt(() => [readlinkSync(`/proc/${pid}/fd/${descriptor}`)]),
  )
  return isHidden && tryRead(() => readFileSync(`/proc/${pid}/cmdline`))?.length ? null : targets
}
