import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { NetworkRule } from '../../../../src/core/fault/network.ts'
import { link } from '../../../../src/core/fault/partition.ts'
import {
  LoopbackNetwork,
  proxyMethod,
} from '../../../../src/tools/systems/drivers/network/loopback-network.ts'
import { loopback, loopbackUrl, reservePorts } from '../../../../src/tools/systems/drivers/network/ports.ts'
import { checkCanInject } from '../../../../src/tools/systems/host/system-experiment.ts'
import {
  directConnections,
  listWithLsof,
  udpOwners,
} from '../../../../src/tools/systems/drivers/network/socket-table.ts'
import type { NetworkEvidence, ProxyMethod } from '../../../../src/tools/systems/drivers/network/tcp-proxy.ts'
import { listProcesses, listWithPs } from '../../../../src/tools/systems/drivers/process-table.ts'
import { scaledTimeout } from '../../../patience.ts'

const isLinux = process.platform === 'linux'
const cut = (from: string, to: string): NetworkRule => ({ kind: 'cut', links: [link(from, to)] })

/** Three nodes. This process listens in place of n1. */
async function startNetwork(method: ProxyMethod) {
  const evidence: NetworkEvidence[] = []
  const pids: { [node: string]: number[] } = { n1: [], n2: [], n3: [] }
  const network = await LoopbackNetwork.open({
    nodes: ['n1', 'n2', 'n3'],
    ports: ['peer'],
    seed: 1,
    method,
    callerHeader: 'X-Caller',
    processesOf: (node) => pids[node]!,
    onEvidence: (piece) => evidence.push(piece),
    onFailure: (error) => expect.unreachable(error.message),
  })
  const server = createServer({ allowHalfOpen: true }, (socket) => socket.on('error', () => {}))
  await once(server.listen(network.listenPort('n1', 'peer'), loopback), 'listening')
  await network.accept('n1')
  onTestFinished(async () => {
    await network.close()
    server.close()
  })
  const accepted = async (): Promise<Socket> => ((await once(server, 'connection')) as [Socket])[0]

  function run(node: string, command: string, args: string[]) {
    const child = spawn(command, args, { detached: true })
    pids[node]!.push(child.pid!)
    onTestFinished(() => void process.kill(-child.pid!, 'SIGKILL'))
    return child
  }
  /** A connection that only descendants of one of the node's processes own. */
  function dialFromProcess(node: string, port: number) {
    const script = `exec 3<>/dev/tcp/${loopback}/${port}; cat <&3 & cat >&3`
    const { stdin, stdout } = run(node, 'sh', ['-c', 'bash -c "$0"; true', script])
    return { input: stdin, output: stdout }
  }
  function dialOnly(node: string) {
    const port = network.dialPort(node, 'n1', 'peer')
    if (method === 'socket') return dialFromProcess(node, port)
    const socket = connect({ port, host: loopback, allowHalfOpen: true }).on('error', () => {})
    return { input: socket, output: socket }
  }
  const header = (node: string): string =>
    `GET / HTTP/1.1\r\nx-caller: ${loopbackUrl(network.dialPort(node, node, 'peer'))}\r\n\r\n`
  async function dial(node: string, firstBytes = header(node)) {
    const caller = dialOnly(node)
    const socket = await accepted()
    const callee = { input: socket, output: socket }
    await send(caller, callee, firstBytes)
    return { caller, callee }
  }
  /** The proxy answers calls in order, so the rules are in force when this resolves. */
  async function setRules(rules: { [fault: string]: NetworkRule }): Promise<void> {
    network.setRules(new Map(Object.entries(rules)))
    await network.findBypasses()
  }
  const reported = (piece: NetworkEvidence): Promise<void> =>
    expect.poll(() => evidence, { timeout: scaledTimeout(10_000), interval: 5 }).toContainEqual(piece)
  return { network, evidence, accepted, dial, dialOnly, dialFromProcess, run, header, setRules, reported }
}

interface End {
  readonly input: NodeJS.WritableStream
  readonly output: NodeJS.ReadableStream
}

async function send(from: End, to: End, text: string): Promise<void> {
  from.input.write(text)
  expect(String(await once(to.output, 'data'))).toBe(text)
}

describe.each(['per-peer', 'header', ...(isLinux ? ['socket'] : [])] as ProxyMethod[])('by %s', (method) => {
  test('a cut holds only its direction, whichever node dialled, and healing delivers the bytes', async () => {
    const { dial, setRules, reported, evidence } = await startNetwork(method)
    const { caller, callee } = await dial('n2')
    const other = await dial('n3')
    for (const [fault, rule, sender, receiver] of [
      ['out', cut('n2', 'n1'), caller, callee],
      ['back', cut('n1', 'n2'), callee, caller],
    ] as const) {
      let received = ''
      receiver.output.on('data', (chunk) => (received += String(chunk)))
      await setRules({ [fault]: rule, idle: cut('n2', 'n3') })
      sender.input.write('held')
      await reported({ kind: 'acted', fault })
      await send(receiver, sender, 'other direction')
      await send(other.caller, other.callee, 'other node')
      await send(other.callee, other.caller, 'return direction')
      expect(received).toBe('')
      await Promise.all([once(receiver.output, 'data'), setRules({})])
      expect(received).toBe('held')
    }
    expect(evidence).toEqual(['out', 'back'].map((fault) => ({ kind: 'acted', fault })))
  })
})

test('the end of a stream does not cross a cut, and leaves the other direction open', async () => {
  const { dial, setRules, reported } = await startNetwork('per-peer')
  const { caller, callee } = await dial('n2')
  await setRules({ f1: cut('n2', 'n1') })
  caller.input.end()
  await reported({ kind: 'acted', fault: 'f1' })
  await dial('n3')
  expect(callee.output.readableEnded).toBe(false)
  await Promise.all([once(callee.output, 'end'), setRules({})])
  await send(callee, caller, 'reply')
})

test('a reset arrives as a reset, not as the end of the stream', async () => {
  const { dial } = await startNetwork('per-peer')
  const { caller, callee } = await dial('n2')
  callee.input.resetAndDestroy()
  await expect(once(caller.output, 'end')).rejects.toMatchObject({ code: 'ECONNRESET' })
})

test('a connection made during a cut reaches its callee after the heal', async () => {
  const { dial, dialOnly, accepted, setRules, reported } = await startNetwork('per-peer')
  await setRules({ f1: cut('n2', 'n1') })
  dialOnly('n2').input.write('early')
  await reported({ kind: 'acted', fault: 'f1' })
  await dial('n3')
  const [callee] = await Promise.all([accepted(), setRules({})])
  expect(String(await once(callee, 'data'))).toBe('early')
})

test('a delay is at least its mean less its jitter, and keeps megabytes in order', async () => {
  const { dial, setRules, evidence } = await startNetwork('per-peer')
  const { caller, callee } = await dial('n2')
  await setRules({ f1: { kind: 'delay', links: [link('n2', 'n1')], meanUs: 60_000, jitterUs: 20_000 } })
  const sentMs = performance.now()
  await send(caller, callee, 'late')
  expect(performance.now() - sentMs).toBeGreaterThanOrEqual(40)
  const bytes = Buffer.from(Uint32Array.from({ length: 2_500_000 }, (_, index) => index).buffer)
  caller.input.end(bytes)
  expect(Buffer.concat((await callee.output.toArray()) as Buffer[]).equals(bytes)).toBe(true)
  expect(evidence).toEqual([{ kind: 'acted', fault: 'f1' }])
})

test('a caller is recognized by a split header that follows a request without one', async () => {
  const { dial, header, setRules, reported } = await startNetwork('header')
  const firstBytes = `GET /probe HTTP/1.1\r\n\r\n${header('n2').slice(0, 24)}`
  const { caller, callee } = await dial('n2', firstBytes)
  await setRules({ f1: cut('n2', 'n1') })
  caller.input.write(header('n2').slice(24))
  await reported({ kind: 'acted', fault: 'f1' })
  await dial('n3')
  expect(callee.output.bytesRead).toBe(firstBytes.length)
})

test('a dead node refuses connections until it accepts again, and a taken port is named', async () => {
  const { network, dial } = await startNetwork('per-peer')
  const port = network.dialPort('n2', 'n1', 'peer')
  network.refuse('n1')
  await network.findBypasses()
  await expect(once(connect(port, loopback), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' })
  const squatter = createServer()
  await once(squatter.listen(port, loopback), 'listening')
  await expect(network.accept('n1')).rejects.toMatchObject({
    sentence: { key: 'proxy.cannotListen', values: { node: 'n1', port: String(port) } },
  })
  await once(squatter.close(), 'close')
  await network.accept('n1')
  await dial('n2')
})

describe.runIf(isLinux)('by socket', () => {
  test('connections around the proxy are named, also to an undeclared port', async () => {
    const { network, evidence, dialFromProcess, run } = await startNetwork('socket')
    const declared = network.listenPort('n2', 'peer')
    const { ports, release } = await reservePorts(1)
    onTestFinished(release)
    const script = `for (const port of [${declared}, ${ports[0]}])
      require('net').createServer((socket) => socket.on('error', () => {}).write('hello'))
        .listen(port, '${loopback}', () => port === ${ports[0]} && console.log('ready'))`
    await once(run('n2', process.execPath, ['-e', script]).stdout, 'data')
    await network.accept('n2')
    const greeted = (node: string, port: number): Promise<unknown> =>
      once(dialFromProcess(node, port).output, 'data')
    await Promise.all([greeted('n3', network.dialPort('n3', 'n2', 'peer')), greeted('n2', declared)])
    await network.findBypasses()
    expect(evidence).toEqual([])
    await Promise.all([greeted('n3', declared), greeted('n1', ports[0]!)])
    await network.findBypasses()
    expect(new Set(evidence)).toEqual(
      new Set([
        { kind: 'bypass', from: 'n3', to: 'n2', port: declared, portName: 'peer' },
        { kind: 'bypass', from: 'n1', to: 'n2', port: ports[0], portName: null },
      ]),
    )
  })

  test('a UDP socket is named once there is a fault, and ps and lsof show what /proc does', async () => {
    const { network, evidence, run, setRules } = await startNetwork('socket')
    const port = network.listenPort('n2', 'peer')
    const script = `require('dgram').createSocket('udp4').bind(0, '${loopback}', () =>
      require('net').createServer((socket) => socket.on('error', () => {}).write('hello'))
        .listen(${port}, '${loopback}', () => console.log('ready')))`
    const server = run('n2', process.execPath, ['-e', script])
    await once(server.stdout, 'data')
    await network.findBypasses()
    expect(evidence).toEqual([])
    await setRules({ f1: cut('n2', 'n3') })
    expect(evidence).toEqual([{ kind: 'udp', owner: 'n2' }])

    const isInstalled = (program: string) => spawnSync(program, ['-h']).error === undefined
    const row = { id: server.pid, parent: process.pid, group: server.pid }
    for (const list of isInstalled('ps') ? [listProcesses, listWithPs] : [listProcesses])
      expect(list()).toContainEqual(expect.objectContaining(row))
    const caller = run('n3', 'bash', ['-c', `exec cat </dev/tcp/${loopback}/${port}`])
    await once(caller.stdout, 'data')
    const sockets = await listWithLsof(
      new Map([
        [server.pid!, 'n2'],
        [caller.pid!, 'n3'],
      ]),
    )
    expect(sockets && [directConnections(sockets), udpOwners(sockets)]).toEqual(
      isInstalled('lsof') ? [[{ from: 'n3', to: 'n2', port }], ['n2']] : null,
    )
  })

  test('a caller that is no node passes, until a link of the callee is cut', async () => {
    const { network, accepted, dial, setRules, reported, evidence } = await startNetwork('socket')
    const stranger = connect(network.dialPort('n1', 'n1', 'peer'), loopback).on('error', () => {})
    const callee = await accepted()
    await setRules({ f1: cut('n2', 'n3') })
    await send({ input: stranger, output: stranger }, { input: callee, output: callee }, 'open')
    await setRules({ f2: cut('n2', 'n1') })
    stranger.write('held')
    await reported({ kind: 'unidentified', to: 'n1', portName: 'peer' })
    await dial('n3')
    expect([callee.bytesRead, evidence.length]).toEqual(['open'.length, 1])
  })
})

test('outside Linux, partitions need an address per peer', async () => {
  expect(proxyMethod('shared', 'linux')).toBe('socket')
  expect(proxyMethod('per-peer', 'darwin')).toBe('per-peer')
  const partitionWith = (network: string) => () =>
    checkCanInject([{ kind: 'partition' }] as never, { network } as never)
  expect(partitionWith('per-peer')).not.toThrow()
  expect(partitionWith(proxyMethod('shared', 'win32'))).toThrow(
    expect.objectContaining({ sentence: expect.objectContaining({ key: 'proxy.needsLinux' }) as unknown }),
  )
  const { dial } = await startNetwork('none')
  await dial('n2')
})

test('runs that start together get different ports, though none is bound yet', async () => {
  const reservations = await Promise.all(Array.from({ length: 40 }, () => reservePorts(15)))
  for (const { release } of reservations) release()
  expect(new Set(reservations.flatMap(({ ports }) => ports)).size).toBe(600)
})
