import { describe, expect, test } from 'vitest'
import { withAnotherNode } from '../../../src/core/experiment/added-nodes.ts'
import { textbookMovesOf, textbookSandbox, userSandbox } from '../../../src/core/experiment/sandbox.ts'
import { isPossible, nextMoveOf, ownRequestsIn } from '../../../src/core/experiment/suggested-move.ts'
import { textbookOutcome } from '../../../src/core/experiment/textbook-outcome.ts'
import type { Json } from '../../../src/core/base/json.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { withChangedRows, type MoveRow } from '../../../src/core/trace/move-row.ts'
import { exampleRequest } from '../../../src/core/workload/example-request.ts'
import { sharedNameOf } from '../../../src/core/workload/shared-data.ts'
import { turnUsOf, untilGapUs } from '../../../src/core/workload/turns.ts'
import { readRequest } from '../../../src/core/workload/typed/read-request.ts'
import { PacedSimulation } from '../../../src/drivers/simulated/paced-simulation.ts'
import { isSoak } from '../../soak.ts'

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)

class User {
  readonly events: TraceEvent[] = []
  readonly experiment
  readonly run: PacedSimulation
  #rows: readonly MoveRow[] = []

  constructor(protocol: string, seed: number, sandboxOf = userSandbox) {
    this.experiment = { ...sandboxOf(protocol), seed, driver: 'simulated' as const }
    this.run = new PacedSimulation(this.experiment, (event) => this.events.push(event))
  }

  get rows(): readonly MoveRow[] {
    return (this.#rows = withChangedRows(this.#rows, this.run.takeMoveRows()))
  }

  get nextMove() {
    return nextMoveOf(textbookMovesOf(this.experiment), this.rows)
  }

  wait(ms: number): this {
    this.run.advance(ms, () => false)
    return this
  }

  /** The answer, after time enough for the replicas to catch up. */
  ask(operation: Operation, home = 'n1'): Json {
    const client = `u${ownRequestsIn(this.rows).length + 1}`
    this.run.act({ kind: 'ask', client, home, operation, byUser: true })
    const { outcome, value } = historyOf(this.wait(2000).events).find((one) => one.client === client)!
    expect(outcome).toBe('ok')
    return value
  }

  /** Makes the suggested move as its button does, and tells its outcome. */
  follow(): string {
    const move = this.nextMove!
    const { nodes } = this.run.frame()
    const faults = [...this.run.simulation.activeFaults].map(([id, { fault }]) => ({ id, fault }))
    const active = faults.filter(({ fault }) => fault.kind !== 'delay')
    const down = nodes.flatMap(({ node, up }) => (up ? [] : node))
    expect(
      isPossible(
        move,
        active.map(({ fault }) => fault.kind),
        down,
      ),
    ).toBe(true)
    const earlierRequests = ownRequestsIn(this.rows)
    const atUs = this.run.simulation.nowUs
    const gapMs = untilGapUs(atUs, turnUsOf(this.experiment.workload)) / 1000
    const moves = move.moves({ nodes, clientCount: earlierRequests.length, earlierRequests, gapMs })
    if (move.restarts) for (const { id } of active) this.run.heal(id)
    this.run.play(moves)
    // The screen goes on reading too, since a second node may follow the first.
    let told: string | null = null
    for (let waitedMs = 0; waitedMs < 4000; waitedMs += 250) {
      const { text } = textbookOutcome(
        { move, moves, atUs, earlierRequests, nodes },
        this.wait(250).events,
        nodes,
      )
      const latest = text && formatText(text, 'en')
      if (latest !== null && latest === told) break
      told = latest
    }
    return told ?? 'no outcome'
  }
}

/** Notes by which requests get in each other's way. */
const conflictNotes = ['preempted', 'adopted', 'waited']

function conflictsOf({ events }: User): TraceEvent[] {
  return events.filter(
    (event) =>
      (event.kind === 'noted' &&
        (conflictNotes.includes(event.note.kind) || Reflect.get(event.note, 'vote') === 'no')) ||
      (event.kind === 'completed' && event.outcome !== 'ok'),
  )
}

const outcomes = {
  raft: [/committed x = 42/, /elected n\d/, /^You read 42 back/, /has not committed your write/],
  paxos: [
    /"blue", so it is chosen for x/,
    /both of your requests got/,
    /"green" was chosen for z/,
    /z stays "green"/,
  ],
  'two-phase-commit': [
    /^n2 and n3 voted/,
    /^n2 voted no/,
    /^n2 and n3 had voted yes/,
    /n2 and n3 .* committed/,
  ],
}

describe.each(Object.entries(outcomes))('The sandbox of %s', (protocol, expected) => {
  test('opens on one write alone, and has no conflict in its first two seconds, with 100 seeds', () => {
    for (const seed of upTo(100)) {
      const user = new User(protocol, seed).wait(2000)
      const [first, second] = historyOf(user.events).toSorted((a, b) => a.callUs - b.callUs)
      expect(conflictsOf(user), `seed ${seed}`).toEqual([])
      expect(first!.operation.f).toMatch(/write|propose|transfer/)
      expect(first!.returnUs, `seed ${seed}`).toBeLessThan(second!.callUs)
    }
  })

  test('has no two requests at once after its first, and its clients keep to their rate', () => {
    const user = new User(protocol, 1).wait(20_000)
    const history = historyOf(user.events).toSorted((a, b) => a.callUs - b.callUs)
    expect(history.slice(1).filter(({ callUs }, i) => callUs <= history[i]!.returnUs!)).toEqual([])
    expect(history.length / 20).toBeCloseTo(user.experiment.workload.ratePerSecond!, 0)
  })

  test('suggests four moves, which show its lesson whenever they are made', () => {
    for (const seed of upTo(isSoak ? 100 : 15)) {
      const user = new User(protocol, seed)
      const told = expected.map(() => user.wait(100 + ((seed * 137) % 700)).follow())
      expect(told, `seed ${seed}`).toEqual(expected.map((pattern): unknown => expect.stringMatching(pattern)))
      expect(user.nextMove).toBeNull()
    }
  })
})

test('clients that share their data do conflict', () => {
  for (const protocol of ['paxos', 'two-phase-commit'])
    expect(
      upTo(10).flatMap((seed) => conflictsOf(new User(protocol, seed, textbookSandbox).wait(2000))),
    ).not.toEqual([])
})

test('a request that is sent by hand counts as the suggested one', () => {
  const user = new User('raft', 1).wait(1000)
  expect(user.nextMove!.id).toBe('write')
  user.ask({ f: 'write', key: 'x', value: 7 })
  expect(user.nextMove!.id).toBe('crash')
})

test('the moves are still suggested after a node has been added', () => {
  const sandbox = userSandbox('raft')
  const grown = withAnotherNode(sandbox, protocolInfoOf(sandbox))
  expect(textbookMovesOf({ ...grown, deeds: [{ kind: 'addNode', node: 'n6', atMs: 1000 }] })).toHaveLength(4)
})

/** The request with which the field beside Send begins. */
function fieldRequest({ workload }: User['experiment']): Operation {
  const context = { count: 0, countBefore: 0, ownRequests: workload.background ? [] : undefined }
  return (readRequest(exampleRequest(workload.kind, context), workload) as { operation: Operation }).operation
}

function readsBack(user: User): boolean {
  const request = fieldRequest(user.wait(1500).experiment)
  user.ask(request)
  if (request.f === 'write') return user.ask({ f: 'read', key: request.key }, 'n2') === request.value
  if (request.f === 'propose') return user.ask({ ...request, value: 'other' }, 'n2') === request.value
  if (request.f !== 'transfer') throw new Error(`No law for ${request.f}.`)
  const balances = user.ask({ f: 'read-balances' }, 'n2') as Record<string, number>
  return balances[request.from] === 100 - request.amount && balances[request.to] === 100 + request.amount
}

/** Counters and logs are shared, and a member list is no data. */
const keyed = protocolInfos.filter(
  ({ id }) => !['counter', 'log', 'members'].includes(userSandbox(id).workload.kind),
)

test.each(keyed)('in the sandbox of $id, the user reads back what she wrote', ({ id }) => {
  for (const seed of upTo(isSoak ? 50 : 3)) expect(readsBack(new User(id, seed)), `seed ${seed}`).toBe(true)
  expect(sharedNameOf(fieldRequest(new User(id, 1).experiment), userSandbox(id).workload)).toBeUndefined()
})

test('among clients that share her key, she does not', () => {
  expect(readsBack(new User('raft', 1, textbookSandbox))).toBe(false)
})

test.each([
  [userSandbox('raft'), { f: 'write', key: 'k1', value: 1 }, 'k1'],
  [userSandbox('raft'), { f: 'read', key: 'k1' }, undefined],
  [textbookSandbox('raft'), { f: 'write', key: 'x', value: 1 }, 'x'],
  [userSandbox('paxos'), { f: 'propose', key: 'd9', value: 1 }, 'd9'],
  [userSandbox('two-phase-commit'), { f: 'transfer', from: 'a3', to: 'a4', amount: 1 }, 'a4'],
] as const)('a request on the clients’ data is recognized (%#)', ({ workload }, operation, name) => {
  expect(sharedNameOf(operation, workload)).toBe(name)
})
