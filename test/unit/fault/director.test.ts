import { beforeEach, describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { topologyOf } from '../../../src/core/model/settings/sites.ts'
import type { Actuator } from '../../../src/core/fault/actuator.ts'
import { FaultDirector } from '../../../src/core/fault/director.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import type { NodeStatus } from '../../../src/core/fault/selector.ts'
import type { TraceEventBody } from '../../../src/core/trace/event.ts'
import { isInert } from '../../../src/core/trace/fault-effect.ts'

let calls: string[]
let events: TraceEventBody[]
let cluster: NodeStatus[]
let director: FaultDirector
let byzantineCounts = { altered: 0, forged: 0, replayed: 0 }

const actuator: Actuator = {
  cluster: () => cluster,
  crash(node, wipe, lost) {
    calls.push(`${wipe ? 'wipe' : 'crash'} ${node}`)
    lost(2)
  },
  restart: (node) => calls.push(`restart ${node}`),
  pause: (node) => calls.push(`pause ${node}`),
  resume: (node) => calls.push(`resume ${node}`),
  administer: (node, command) => calls.push(`${command.kind} at ${node}`),
  makeByzantine: (node, kinds) => calls.push(`${kinds.join(' ') || 'honest'} ${node}`),
  byzantineCounts: () => ({ ...byzantineCounts }),
  setClock: (node, { jumpUs = 0, rate }) => calls.push(`clock ${node} ${jumpUs} ${rate}`),
  slow: (node, stepUs) => calls.push(`slow ${node} ${stepUs}`),
  setDiskFaults: (node, { syncDelayUs, isFull, isLying }) =>
    calls.push(`disk ${node} ${syncDelayUs}${isFull ? ' full' : ''}${isLying ? ' lies' : ''}`),
  addLatentDamage: () => undefined,
  damageDisk: (node) => calls.push(`damageDisk ${node}`),
  scheduleTurn: (id, atUs) => calls.push(`turn ${id} ${atUs}`),
  addRule: (id, rule) => calls.push(`add ${id} ${rule.kind}`),
  removeRule(id, counted) {
    calls.push(`remove ${id}`)
    counted({ cut: 7, lost: 0, delayed: 0, duplicated: 0, reordered: 0, corrupted: 0, caught: 0 })
  },
}

const fault = (action: object): Fault => ({ atMs: 0, untilMs: null, ...action }) as Fault

function healedEvents(): (TraceEventBody & { kind: 'healed' })[] {
  return events.filter((event) => event.kind === 'healed')
}

beforeEach(() => {
  byzantineCounts = { altered: 0, forged: 0, replayed: 0 }
  calls = []
  events = []
  cluster = [
    { node: 'n1', up: true, leads: true, epoch: 3, isBackup: false },
    { node: 'n2', up: true, leads: true, epoch: 4, isBackup: false },
    { node: 'n3', up: true, leads: false, epoch: 4, isBackup: true },
  ]
  director = new FaultDirector(actuator, prng(1, 'faults'), topologyOf(['n1', 'n2', 'n3'], [], {}), (event) =>
    events.push(event),
  )
})

describe('the fault director', () => {
  test('resolves the leader target to the leader with the highest epoch', () => {
    director.inject(fault({ kind: 'crash', target: 'leader' }), 0)
    expect(calls).toEqual(['crash n2'])
  })

  test('reports how long a node was down and what it lost', () => {
    const id = director.inject(fault({ kind: 'crash', target: 'n1' }), 1000)
    director.heal(id, 5000)
    expect(calls).toEqual(['crash n1', 'restart n1'])
    expect(healedEvents()[0]!.effect).toMatchObject({ nodeDownUs: 4000, writesLost: 2, messagesCut: 0 })
  })

  test('reports how many messages a partition dropped', () => {
    director.heal(director.inject(fault({ kind: 'partition', shape: 'isolate', target: 'n1' }), 0), 10)
    expect(healedEvents()[0]!.effect).toMatchObject({ messagesCut: 7, nodeDownUs: 0 })
  })

  test('reports a fault without a target as having no effect', () => {
    cluster = cluster.map((status) => ({ ...status, leads: false }))
    director.heal(director.inject(fault({ kind: 'crash', target: 'leader' }), 0), 10)
    expect(calls).toEqual([])
    expect(isInert(healedEvents()[0]!.effect)).toBe(true)
  })

  test('keeps a node down until all its crash faults have healed', () => {
    const first = director.inject(fault({ kind: 'crash', target: 'n1' }), 0)
    const second = director.inject(fault({ kind: 'crash', target: 'n1' }), 5)
    director.heal(first, 10)
    expect(calls).not.toContain('restart n1')
    director.heal(second, 20)
    expect(calls.filter((call) => call === 'restart n1')).toHaveLength(1)
  })

  test('restarts a node paused when a pause outlasts its crash', () => {
    director.inject(fault({ kind: 'pause', target: 'n1' }), 0)
    director.heal(director.inject(fault({ kind: 'crash', target: 'n1' }), 1), 2)
    expect(calls).toEqual(['pause n1', 'crash n1', 'restart n1', 'pause n1'])
  })

  test('heals every remaining fault exactly once', () => {
    director.inject(fault({ kind: 'loss', links: 'all', probability: 0.1 }), 0)
    director.inject(fault({ kind: 'pause', target: 'all' }), 0)
    director.healAll(100)
    director.healAll(200)
    expect(healedEvents()).toHaveLength(2)
    expect(director.active.size).toBe(0)
    expect(calls.filter((call) => call.startsWith('resume'))).toEqual(['resume n1', 'resume n2', 'resume n3'])
  })

  test('sends membership changes and leadership transfers to the leader', () => {
    director.heal(director.inject(fault({ kind: 'transfer-leadership', target: 'n3' }), 0), 1)
    director.inject(fault({ kind: 'remove-member', target: 'n1' }), 0)
    expect(calls).toEqual(['transferLeadership at n2', 'removeMember at n2'])
    expect(healedEvents()[0]!.effect.commandsGiven).toBe(1)
  })

  test('sends a promote command to the target itself, unless it is down', () => {
    cluster = cluster.map((status) => ({ ...status, up: status.node !== 'n1' }))
    director.inject(fault({ kind: 'promote', target: 'n3' }), 0)
    director.inject(fault({ kind: 'promote', target: 'n1' }), 0)
    director.healAll(1)
    expect(calls).toEqual(['promote at n3'])
    expect(healedEvents().map(({ effect }) => effect.commandsGiven)).toEqual([1, 0])
  })

  test('sends an add-learner command to the leader', () => {
    director.inject(fault({ kind: 'add-learner', target: 'n1' }), 0)
    expect(calls).toEqual(['addLearner at n2'])
  })

  test('combines the behaviours of overlapping Byzantine faults and reports their effects', () => {
    const lie = director.inject(fault({ kind: 'byzantine', target: 'n1', behaviour: 'lie' }), 0)
    const forge = director.inject(fault({ kind: 'byzantine', target: 'n1', behaviour: 'forge' }), 0)
    byzantineCounts = { altered: 5, forged: 2, replayed: 0 }
    director.heal(lie, 10)
    director.heal(forge, 20)
    expect(calls).toEqual(['lie n1', 'lie forge n1', 'forge n1', 'honest n1'])
    expect(healedEvents()[0]!.effect).toMatchObject({
      messagesTwisted: 5,
      messagesForged: 2,
      messagesReplayed: 0,
    })
    expect(events[0]).toEqual({
      kind: 'injected',
      fault: 'f1',
      faultKind: 'byzantine',
      targets: ['n1'],
      action: { kind: 'byzantine', target: 'n1', behaviour: 'lie' },
      sides: [],
    })
  })

  test('implements mute and slow Byzantine nodes with network rules', () => {
    director.heal(director.inject(fault({ kind: 'byzantine', target: 'n1', behaviour: 'mute' }), 0), 10)
    expect(calls).toEqual(['add f1 cut', 'honest n1', 'honest n1', 'remove f1'])
    expect(healedEvents()[0]!.effect.messagesCut).toBe(7)
    director.inject(fault({ kind: 'byzantine', target: 'n1', behaviour: 'slow' }), 20)
    expect(calls).toContain('add f2 delay')
  })

  test('applies a clock offset once, drifts while the fault lasts, and reports the clock error', () => {
    const clock = { kind: 'clock', target: 'n1', offsetMs: 20, driftPercent: 50 }
    director.heal(director.inject(fault(clock), 0), 100_000)
    expect(calls).toEqual(['clock n1 20000 1.5', 'clock n1 0 1'])
    expect(healedEvents()[0]!.effect.clockErrorUs).toBe(70_000)
  })
})

test('a delay on connections whose messages cannot be counted reports its duration, and so is not inert', () => {
  const topology = topologyOf(['n1', 'n2', 'n3'], [], {})
  director = new FaultDirector(
    { ...actuator, hasOwnConnections: true },
    prng(1, 'faults'),
    topology,
    (event) => events.push(event),
  )
  director.heal(director.inject(fault({ kind: 'delay', links: 'n1', meanMs: 5, jitterMs: 0 }), 100), 350)
  expect(healedEvents().map(({ effect }) => effect.linkFaultUs)).toEqual([250])
})

test('a permanent crash outlasts the healing of all faults', () => {
  director.inject(fault({ kind: 'crash', target: 'n1', permanent: true }), 0)
  director.inject(fault({ kind: 'crash', target: 'all' }), 0)
  director.healAll(1)
  expect(calls.filter((call) => call.startsWith('restart'))).toEqual(['restart n2', 'restart n3'])
})
