/** Real etcd clusters, each started by its test on loopback. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { ensureEtcd } from '../../../../build/bootstrap/etcd-server.ts'
import type { Json } from '../../../../src/core/base/json.ts'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import type { FaultAction } from '../../../../src/core/model/fault.ts'
import { isRoleNote, type RoleNote } from '../../../../src/core/model/note.ts'
import type { Operation } from '../../../../src/core/model/operation.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { Gateway, type JsonObject } from '../../../../src/tools/systems/drivers/etcd/gateway.ts'
import { LocalCluster } from '../../../../src/tools/systems/drivers/etcd/local-cluster.ts'
import { perform, prefixRange } from '../../../../src/tools/systems/drivers/etcd/operations.ts'
import { ProcessGroups } from '../../../../src/tools/systems/drivers/process-groups.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import { readRunFile } from '../../../../src/host/recording/run-file.ts'
import { faultline } from '../../../bundle.ts'
import { scaledTimeout } from '../../../patience.ts'
import { runAndInterrupt, setEnvironment, installEtcdSpy } from '../unit/etcd/etcd-spy.ts'
import { SteeredRun } from './steered-run.ts'
import { isSoak } from '../../../soak.ts'

const { reason } = await ensureEtcd()
if (reason !== undefined) process.stderr.write(`skipped: ${reason}\n`)

const staleReads = readPresets(expect.unreachable).find(({ id }) => id === 'etcd-stale-reads')!.experiment
const isWrite = ({ operation }: { operation: Operation }): boolean => operation.f === 'write'

function steered(experiment: Experiment): SteeredRun {
  return new SteeredRun(experiment, (context) => new LocalCluster(context))
}

function roleIn(event: TraceEvent): (RoleNote & { node: string }) | undefined {
  return event.kind === 'noted' && isRoleNote(event.note) ? { ...event.note, node: event.node } : undefined
}

/** Waits for a leader in a term above `term`, and returns the leader with the highest term. */
async function leaderAfter(run: SteeredRun, term: number): Promise<RoleNote & { node: string }> {
  const leaders = (): (RoleNote & { node: string })[] =>
    run.events.flatMap((event) => roleIn(event) ?? []).filter(({ leads, epoch }) => leads && epoch > term)
  while (leaders().length === 0) await run.until(roleIn)
  return leaders().toSorted((a, b) => b.epoch - a.epoch)[0]!
}

describe.skipIf(reason !== undefined)('a local cluster', () => {
  test('with its leader killed, paused and isolated, the history is linearizable', async () => {
    const workload = { kind: 'kv', clients: 6, ratePerSecond: 120, keys: 2, targeting: 'home' }
    const experiment = validExperiment({ name: 'x', protocol: 'etcd', workload })
    const run = steered(experiment)
    await run.untilOk(isWrite)
    for (const action of [{ kind: 'crash' }, { kind: 'pause' }, { kind: 'partition', shape: 'isolate' }]) {
      const { node, epoch } = await leaderAfter(run, 0)
      const heal = run.inject({ ...action, target: node } as FaultAction)
      await leaderAfter(run, epoch)
      await run.untilOk(isWrite)
      heal()
      // Client cN sends its requests to node nN.
      await run.untilOk((invoked) => isWrite(invoked) && invoked.client === node.replace('n', 'c'))
    }
    await run.finish()
    const { verdicts, measures } = checkRun(experiment, run.events)
    expect(verdicts).toMatchObject([{ check: 'linearizable', answer: 'ok' }])
    expect(measures.faults.map(({ inert }) => inert)).toEqual([false, false, false])
  })

  test.runIf(isSoak)(
    'with serializable reads, an isolated member returns a stale value and the checker finds it',
    async () => {
      const run = steered(staleReads)
      const readAtN1 = (): Promise<unknown> =>
        run.untilOk(({ client, operation }) => client === 'c1' && operation.f === 'read')
      await run.untilOk(isWrite)
      run.inject({ ...staleReads.faults[0], target: 'n1' } as FaultAction)
      // A read that returns the same value before and after an acknowledged write is stale.
      for (let isStale = false; !isStale;) {
        const before = await readAtN1()
        await run.untilOk(isWrite)
        isStale = (await readAtN1()) === before
      }
      await run.finish()
      const { verdicts, measures } = checkRun(staleReads, run.events)
      expect(verdicts).toMatchObject([{ check: 'linearizable', answer: 'illegal' }])
      expect(measures.consistency.staleReads).toBeGreaterThan(0)
    },
  )

  test.runIf(isSoak)(
    'etcd-leader-dies exits with 0 and leaves nothing behind, and its report notes that a kill does not test fsync',
    async () => {
      const etcd = installEtcdSpy('exec etcd "$@"')
      const { code, err } = await faultline('run', 'etcd-leader-dies', '--out', etcd.out)
      expect(code, err).toBe(0)
      etcd.expectNothingLeft()
      const { operations, messagesPerOperation } = readRunFile(etcd.out).measures
      expect(operations.ok).toBeGreaterThan(0)
      expect(messagesPerOperation).toBeNull()
      const report = await faultline('report', etcd.out, '--format', 'md')
      expect(report.out).toContain('does not test fsync')
      expect(report.out).toContain('faultline run etcd-leader-dies --seed 7\n')
    },
  )

  test.runIf(isSoak)(
    'Ctrl+C after a restart and during a pause leaves no process, port or folder',
    async () => {
      const etcd = installEtcdSpy('exec etcd "$@"')
      const faults = [
        { kind: 'pause', target: 'n1', atMs: 10, untilMs: null },
        { kind: 'crash', target: 'n2', atMs: 100, untilMs: 200 },
      ]
      const file = `${etcd.out}.json`
      writeFileSync(file, JSON.stringify({ name: 'x', protocol: 'etcd', durationSeconds: 3_600, faults }))
      const restarted = (async () =>
        expect.poll(() => etcd.starts().length, { timeout: scaledTimeout(90_000) }).toBe(4))()
      const { code, err } = await runAndInterrupt(['run', file, '--out', etcd.out], restarted)
      expect([code, err]).toEqual([130, expect.stringContaining('the run so far is saved')])
      etcd.expectNothingLeft()
      const ports = new Set(etcd.starts().flatMap(({ args }) => args.match(/(?<=127\.0\.0\.1:)\d+/g) ?? []))
      expect(ports.size).toBe(9)
      for (const port of ports) {
        const server = createServer().listen(Number(port), '127.0.0.1')
        await once(server, 'listening')
        server.close()
      }
    },
  )
})

describe.skipIf(reason !== undefined)("one etcd member as a user's existing cluster", () => {
  async function startMember(): Promise<string> {
    const processes = new ProcessGroups()
    const experiment = validExperiment({ name: 'x', protocol: 'etcd', nodes: 1 })
    const config = { heartbeatMs: 20, electionTimeoutMs: 100, preVote: true }
    const abort = (_: string, abortReason: unknown): never => expect.unreachable(JSON.stringify(abortReason))
    const cluster = new LocalCluster({ experiment, nodes: ['n1'], config, processes, abort })
    onTestFinished(() => cluster.close().then(() => processes.close()))
    await cluster.start('n1', () => {})
    expect(cluster.describe('n1')).toMatchObject({ leader: 'n1', epochText: { key: 'etcd.epoch' } })
    return cluster.describe('n1').facts!.at(-1)!.value
  }

  function gatewayTo(...parameters: ConstructorParameters<typeof Gateway>): Gateway {
    const gateway = new Gateway(...parameters)
    onTestFinished(() => gateway.close())
    return gateway
  }

  async function call(gateway: Gateway, method: string, body: Json): Promise<JsonObject> {
    const result = await gateway.call(method, body)
    return result.kind === 'response' ? result.body : expect.unreachable(`${method}: ${result.message}`)
  }

  test('operations have the results of a register', async () => {
    const gateway = gatewayTo(await startMember())
    const key = 'x'
    const steps: [Operation, Json][] = [
      [{ f: 'read', key }, null],
      [{ f: 'cas', key, from: 1, to: 2 }, false],
      [{ f: 'cas', key, from: null, to: 1 }, true],
      [{ f: 'cas', key, from: null, to: 3 }, false],
      [{ f: 'cas', key, from: 1, to: '值' }, true],
      [{ f: 'read', key }, '值'],
      [{ f: 'write', key, value: null }, null],
      [{ f: 'cas', key, from: null, to: 4 }, true],
      [{ f: 'cas', key, from: 4, to: null }, true],
      [{ f: 'read', key }, null],
    ]
    for (const [operation, value] of steps)
      expect(
        await perform(gateway, { prefix: '', isSerializable: false }, operation),
        JSON.stringify(operation),
      ).toEqual({ kind: 'done', value })
  })

  test('--endpoints needs the right password and only its prefix, and leaves the keys as they were', async () => {
    const endpoint = await startMember()
    const open = gatewayTo(endpoint)
    for (const key of ['x', 'faultline/other-run/x'])
      await call(open, 'kv/put', { key: btoa(key), value: btoa('mine') })
    for (const name of ['root', 'tester']) {
      await call(open, 'auth/user/add', { name, password: 'hunter2' })
      await call(open, 'auth/role/add', { name })
      await call(open, 'auth/user/grant', { user: name, role: name })
    }
    await call(open, 'auth/role/grant', {
      name: 'tester',
      perm: { permType: 'READWRITE', ...prefixRange('faultline/') },
    })
    await call(open, 'auth/enable', {})
    const root = gatewayTo(endpoint, { credentials: { name: 'root', password: 'hunter2' } })
    const everything = (): Promise<JsonObject> =>
      call(root, 'kv/range', { key: btoa('\0'), range_end: btoa('\0') })
    const before = await everything()

    const run = [
      'run',
      'etcd-leader-dies',
      '--endpoints',
      endpoint,
      '--duration',
      String(scaledTimeout(1_000) / 1000),
    ]
    setEnvironment('ETCDCTL_USER', '')
    expect(await faultline(...run)).toMatchObject({
      code: 1,
      err: expect.stringContaining('requires authentication'),
    })
    expect(await faultline(...run, '--user', 'tester:wrong')).toMatchObject({
      code: 1,
      err: expect.stringContaining('invalid user ID or password'),
    })
    setEnvironment('ETCDCTL_PASSWORD', 'hunter2')
    expect(await faultline(...run, '--user', 'tester')).toMatchObject({ code: 0 })

    const after = await everything()
    expect(after['kvs']).toEqual(before['kvs'])
    expect(after['header'], 'the revision has risen').not.toEqual(before['header'])
  })
})
