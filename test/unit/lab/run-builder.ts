import { experimentDefaults, type Experiment } from '../../../src/core/experiment/experiment.ts'
import type { FaultAction } from '../../../src/core/model/fault.ts'
import type { LabRun } from '../../../src/core/lab/run/run-data.ts'
import { noWitness, type Verdict } from '../../../src/core/model/verdict.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import type { Note } from '../../../src/core/model/effect.ts'
import type { TraceEventBody, TraceEvent } from '../../../src/core/trace/event.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'
import { noEffect, type FaultEffect } from '../../../src/core/trace/fault-effect.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { inferredRows } from '../../../src/host/recording/inferred-rows.ts'
import { injected } from '../../injected.ts'

/** A builder for the trace of a test run. Times are in milliseconds. */
export class RunBuilder {
  readonly events: TraceEvent[] = []
  #op = 0

  addEvent(atMs: number, event: TraceEventBody): this {
    this.events.push({ seq: this.events.length + 1, timeUs: atMs * 1000, ...event })
    return this
  }

  addElection(atMs: number, node: string, epoch: number): this {
    return this.addNote(atMs, node, { kind: 'role', role: 'leader', leads: true, epoch } as Note)
  }

  addNote(atMs: number, node: string, note: Note): this {
    return this.addEvent(atMs, { kind: 'noted', node, note })
  }

  injectFault(
    atMs: number,
    fault: string,
    faultKind: string,
    targets: string[],
    sides: string[][] = [],
  ): this {
    const action = {
      kind: faultKind,
      ...(faultKind === 'delay' ? { links: 'all' } : { shape: 'groups' }),
    } as FaultAction
    return this.addEvent(atMs, { ...injected(action, targets, sides), fault })
  }

  healFault(atMs: number, fault: string, faultKind: string, effect: Partial<FaultEffect>): this {
    return this.addEvent(atMs, { kind: 'healed', fault, faultKind, effect: { ...noEffect, ...effect } })
  }

  /** Adds an operation that a node acknowledged. */
  addServedOperation(fromMs: number, atMs: number, node: string, client = 'c1'): this {
    const op = ++this.#op
    const response = { type: 'Response', seq: op, reply: { kind: 'done', value: null } }
    this.addEvent(fromMs, { kind: 'invoked', client, process: 0, op, operation: { f: 'read', key: 'x' } })
    this.addEvent(atMs, { kind: 'sent', id: op, from: node, to: client, message: response })
    return this.addEvent(atMs, {
      kind: 'completed',
      client,
      process: 0,
      op,
      outcome: 'ok',
      value: null,
      reason: null,
    })
  }

  run(verdicts: Verdict[] = [], change: Partial<Experiment> = {}): LabRun {
    const experiment: Experiment = {
      ...experimentDefaults,
      name: 'story',
      protocol: 'raft',
      nodes: 5,
      workload: workloadDefaults,
      ...change,
    }
    const moveRows = inferredRows({ experiment, events: this.events })
    return {
      experiment,
      events: this.events,
      moveRows,
      verdicts,
      measures: measureRun(experiment, this.events),
    }
  }
}

export function verdict(check: string, answer: Verdict['answer']): Verdict {
  return { check, answer, sentence: textFor('test.verdict', { check }), witness: noWitness }
}
