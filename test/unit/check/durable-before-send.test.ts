import { describe, expect, it } from 'vitest'
import { CheckBudget } from '../../../src/core/check/check-budget.ts'
import type { CheckSetup } from '../../../src/core/check/run/check-setup.ts'
import { checkDurableBeforeSend } from '../../../src/core/check/run/durable-before-send.ts'
import { row, type DurableWrite } from '../../../src/core/model/durable.ts'
import type { Message } from '../../../src/core/model/message.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { english, HistoryScript } from './history-script.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'

/** A Promise message may be sent only when its term is on disk. */
const setup: CheckSetup = {
  nodes: ['n1', 'n2'],
  config: {},
  workload: 'register',
  tables: { meta: 'name' },
  invariants: [],
  durability: [
    {
      message: 'Promise',
      rule: 'TEST-1',
      missing(message: Message, disk) {
        const { term } = message as Message & { term: number }
        const durableTerm = Number(row(disk, 'meta', 'term') ?? 0)
        return durableTerm >= term ? null : verbatim(`term ${term}, the disk holds ${durableTerm}`)
      },
    },
  ],
  checks: null,
}

class DiskScript extends HistoryScript {
  #id = 0

  wrote(atMs: number, version: number, term: number): this {
    const write: DurableWrite = { kind: 'put', table: 'meta', key: 'term', value: term }
    return this.at(atMs, { kind: 'wrote', node: 'n1', version, writes: [write] })
  }

  synced(atMs: number, upTo: number): this {
    return this.at(atMs, { kind: 'synced', node: 'n1', upTo })
  }

  sentPromise(atMs: number, term: number): this {
    const message = { type: 'Promise', term }
    return this.at(atMs, { kind: 'sent', id: ++this.#id, from: 'n1', to: 'n2', message })
  }

  crashed(atMs: number, lost: readonly number[]): this {
    return this.at(atMs, { kind: 'crashed', node: 'n1', incarnation: 1, lost })
  }
}

const verdictOf = (script: DiskScript, steps = 1_000): Verdict => {
  return checkDurableBeforeSend(setup, script.trace(), new CheckBudget(steps))
}

describe('the durable-before-send invariant (D0)', () => {
  it('holds when the write is synced before the message is sent', () => {
    const verdict = verdictOf(new DiskScript().wrote(1, 1, 5).synced(2, 1).sentPromise(3, 5))
    expect(verdict.answer).toBe('ok')
    expect(english(verdict.sentence)).toBe(
      'All 1 messages that depend on durable state were sent after that state was fsynced.',
    )
  })

  it('is violated by a message sent before its write is synced, and reports both events', () => {
    const verdict = verdictOf(new DiskScript().wrote(1, 1, 5).sentPromise(2, 5).synced(3, 1))
    expect(verdict.answer).toBe('illegal')
    expect(english(verdict.sentence)).toBe(
      'n1 sent Promise to n2 at 0.002 s before the state it depends on was durable: term 5, the disk holds 0 (rule TEST-1).',
    )
    expect(verdict.witness.events).toEqual([1, 2])
    expect(english(verdict.witness.reasons[0]!)).toBe(
      'Write 1 of n1, issued at 0.001 s, had not been fsynced.',
    )
  })

  it('is violated by a message whose state was never written', () => {
    const verdict = verdictOf(new DiskScript().sentPromise(1, 3))
    expect(verdict.answer).toBe('illegal')
    expect(verdict.witness.events).toEqual([1])
  })

  it('counts a sync only up to its version', () => {
    const script = new DiskScript().wrote(1, 1, 5).wrote(2, 2, 6).synced(3, 1)
    expect(verdictOf(script.sentPromise(4, 5)).answer).toBe('ok')
    expect(verdictOf(script.sentPromise(5, 6)).answer).toBe('illegal')
  })

  it('does not count writes lost in a crash as durable', () => {
    const script = new DiskScript().wrote(1, 1, 5).crashed(2, [1]).synced(3, 1).sentPromise(4, 5)
    expect(verdictOf(script).answer).toBe('illegal')
  })

  it('counts unsynced writes that survived a crash as durable', () => {
    const script = new DiskScript().wrote(1, 1, 5).wrote(2, 2, 6).crashed(3, [2])
    expect(verdictOf(script.sentPromise(4, 5)).answer).toBe('ok')
    expect(verdictOf(script.sentPromise(5, 6)).answer).toBe('illegal')
  })

  it('counts nothing as durable after a disk wipe', () => {
    const script = new DiskScript()
      .wrote(1, 1, 5)
      .synced(2, 1)
      .at(3, { kind: 'wiped', node: 'n1' })
      .sentPromise(4, 5)
    expect(verdictOf(script).answer).toBe('illegal')
  })

  it('is unknown for a light recording', () => {
    const verdict = verdictOf(new DiskScript().write('c1', 1, 0, 1))
    expect(verdict.answer).toBe('unknown')
    expect(english(verdict.sentence)).toContain('a light recording omits')
  })

  it('is unknown when the step limit is reached', () => {
    expect(verdictOf(new DiskScript().wrote(1, 1, 5).synced(2, 1).sentPromise(3, 5), 2).answer).toBe(
      'unknown',
    )
  })
})
