import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkSeed } from '../../../src/core/campaign/code-seed.ts'
import { testSeeds } from '../../../src/core/campaign/code-test.ts'
import { checkShortRuns } from '../../../src/core/campaign/short-runs/check-short-runs.ts'
import { shortRunsOf, shortRunsPerSeed } from '../../../src/core/campaign/short-runs/short-runs.ts'
import { traceOf } from '../../../src/core/debug/reproduce.ts'
import { isClient } from '../../../src/core/model/identity.ts'
import { sequenceLines } from '../../../src/core/narrative/sequence/sequence-text.ts'
import { playScript, type UntimedRun } from '../../../src/core/untimed/play-script.ts'
import { scriptExperiment } from '../../../src/core/untimed/script-experiment.ts'
import { trustedEngine } from '../../../src/drivers/code/trusted-source.ts'
import { breadth, everyNth } from '../../soak.ts'
import { experimentOf, forwarding } from './forwarding-protocol.ts'
import { sequenceOfFailure } from './counterexample.ts'
import { enginesOf, loadProtocolCode, testProtocol } from './sources.ts'

const input = (name: string) => readFileSync(new URL(`../../inputs/${name}.ts`, import.meta.url), 'utf8')

describe('the untimed model', () => {
  // Between them, these protocols put `ctx.now` and `ctx.random()` into messages, and lose writes.
  test.each(['real-bugs/raft-members', 'real-bugs/raft-lease', 'real-bugs/zab'])(
    'sends the same messages as the simulator does with the experiment of a short run of %s',
    async (name) => {
      const runs = [...shortRunsOf(await experimentOf(input(name)), { count: breadth(12, 200) })]
      const agreeing = runs.filter((run) => {
        const { nodes } = run.setup
        const simulated = traceOf(scriptExperiment(run)).flatMap((event) =>
          event.kind === 'sent' && event.timeUs < run.endUs && !isClient(event.from) && !isClient(event.to)
            ? JSON.stringify([event.from, event.to, event.message])
            : [],
        )
        const modelled = run.messages.map(({ from, to, message }) =>
          JSON.stringify([nodes[from], nodes[to], message]),
        )
        return modelled.length > 0 && modelled.every((message) => simulated.includes(message))
      })
      // A timer that is due in the same microsecond as another event may be ordered differently.
      expect(agreeing.length / runs.filter(({ messages }) => messages.length > 0).length).toBeGreaterThan(0.9)
    },
  )

  test.each(everyNth(6, readdirSync(new URL('../../inputs/real-bugs', import.meta.url))))(
    'replays every short run of %s step by step, at the same times',
    async (file) => {
      const stepsOf = ({ steps }: UntimedRun) => steps.map(({ action, atUs }) => `${action.id} ${atUs}`)
      const base = await experimentOf(input(`real-bugs/${file.replace('.ts', '')}`))
      for (const run of shortRunsOf(base, { count: breadth(9, 200), isExtended: true })) {
        const actions = run.steps.map(({ action }) => action)
        expect(stepsOf(playScript(run.setup, run.rules, actions))).toEqual(stepsOf(run))
      }
    },
  )
})

describe('short runs', () => {
  test('give the same failure on one lane and on three', async () => {
    const code = await loadProtocolCode(input('real-bugs/raft'))
    const engines = enginesOf(code, 'native')
    const check: Parameters<typeof testSeeds>[2] = (work, audit) => checkSeed(work, engines, audit)
    const options = { mutant: 'longer-log-wins', seeds: [3, 40] } as const
    const one = await testSeeds(code, options, check)
    expect(one.first!.unshrunk).toBeDefined()
    // The run's final reads show a lost write too, but only after steps that the script does not choose.
    expect(one.first!.finding!.check).toBe('agree')
    expect(await testSeeds(code, options, [check, check, check])).toEqual(one)
  })

  test('never break a FIFO link if the protocol declares no loss', async () => {
    const members = "links: 'fifo', faults: ['delay'], onDisconnect() { throw new Error('broken') },"
    expect(await testProtocol(forwarding(members), 'native', { seeds: 3 })).toMatchObject({
      verdict: 'ok',
      shortRuns: 3 * shortRunsPerSeed.native,
    })
  })

  test('are not made if the protocol assumes timely messages, or with an earlier generator', async () => {
    expect(await testProtocol(forwarding("faults: ['crash', 'loss'],"))).toMatchObject({ shortRuns: 0 })
    expect(await testProtocol(forwarding(''), 'native', { generator: 3 })).not.toHaveProperty('shortRuns')
  })

  test.each([
    ['is never answered', "if (request.f === 'read') return"],
    ['is rejected', "if (request.f === 'read') return ctx.reject(request)"],
    ['returns null', 'return ctx.reply(request, null)'],
  ])('alone do not pass a protocol in which every read %s', async (_, statement) => {
    const { verdict } = await testProtocol(forwarding('', statement), 'native', { strategy: 'short-runs' })
    expect(verdict).not.toBe('ok')
  })

  test.each([
    ["faults: ['delay', 'reorder'],", ['delay', 'reorder']],
    ["faults: ['delay', 'reorder', 'crash'], nodes: [1],", ['crash']],
    ["faults: ['delay'], links: 'fifo',", ['delay']],
    ["faults: ['delay', 'loss'], links: 'fifo',", ['loss', 'delay']],
  ])('with %s list the faults that they used', async (members, faults) => {
    const options = { strategy: 'short-runs', seeds: 2 }
    expect((await testProtocol(forwarding(members), 'native', options)).tested!.faults).toEqual(faults)
  })

  test('report nothing that the simulator does not reproduce', async () => {
    const base = await experimentOf(forwarding(''))
    const engine = trustedEngine(forwarding('', "ctx.agree('time', ctx.now)"))
    let suspicions = 0
    const outcome = await checkShortRuns(base, {
      count: 30,
      engine,
      shrinks: true,
      confirm: (experiment) => (
        suspicions++,
        checkSeed(experiment, enginesOf(base.code!, 'native'), 'never')
      ),
    })
    expect(suspicions).toBeGreaterThan(0)
    expect(outcome).toMatchObject({ verdict: 'ok', finding: null })
  })

  test.each([
    ['throws', 'native', "throw new Error('boom')", /mine\.ts:8.*boom/],
    ['never returns', 'sandbox', 'for (;;);', /mine\.ts:8.*does not return/],
  ] as const)('name the line of a handler that %s', async (_, engine, statement, message) => {
    const { first } = await testProtocol(forwarding('', statement), engine)
    expect(first!.check).toBe('exception')
    expect(first!.message).toMatch(message)
  })

  test.each([
    ['a wrong reply', "if (request.f === 'read') return ctx.reply(request, 12345)"],
    ['an exception', "throw new Error('boom')"],
  ])('have no run to save for %s that occurs only natively', async (_, statement) => {
    // The sandbox compares code points.
    const code = await loadProtocolCode(forwarding('', `if ('a'.localeCompare('B') < 0) { ${statement} }`))
    const engines = enginesOf(code, 'native')
    const { first } = await testSeeds(code, {}, (work, audit) => checkSeed(work, engines, audit))
    expect(first).toMatchObject({ isFromAudit: true, finding: { sentence: { key: 'code.nativeOnly' } } })
  })

  test('show the broken connection that made a node reject an update', async () => {
    const members = `
      links: 'fifo', faults: ['delay', 'loss'],
      onRequest(ctx, state, request) { state.latest = request; ctx.send('n1', { type: 'Forward', request }) },
      onDisconnect(ctx, state) { if (state.latest) ctx.reject(state.latest) },
      onMessage(ctx, state, { type, request }, from) {
        if (type === 'Done') return ctx.reply(request)
        if (request.f === 'read') return ctx.reply(request, state.value)
        state.value = request.value
        ctx.send(from, { type: 'Done', request })
      },`
    const code = await loadProtocolCode(forwarding(members))
    const engines = enginesOf(code, 'native')
    const { first } = await testSeeds(code, {}, (work, audit) => checkSeed(work, engines, audit))
    const sequence = sequenceOfFailure(first!.experiment, 'linearizable', await engines.fast!())
    expect(sequenceLines(sequence, 'en').join('\n')).toMatch(/connection to n1 broken[^]*kind=redirected/)
  })

  test('end when a protocol floods the network', async () => {
    const flood = "for (let i = 0; i < 10; i++) ctx.send(ctx.nodes, { type: 'Forward', request }); return"
    const runs = [...shortRunsOf(await experimentOf(forwarding('', flood)), { count: 3 })]
    expect(Math.max(...runs.map(({ messages }) => messages.length))).toBeLessThan(20_000)
    expect(runs.flatMap(({ violations }) => violations)).toEqual([])
  })
})
