import { Refusal } from '../../contract/refusal.ts'
import type { MomentNode, RunCauses, RunMoment } from '../../contract/run.ts'
import type { TablePage } from '../../contract/session.ts'
import { differingKeys } from '../../core/measure/differing-keys.ts'
import { phrase } from '../../core/model/sentence.ts'
import { divergenceOf } from '../../core/debug/replay/divergence.ts'
import type { Replayer } from '../../core/debug/replay/replayer.ts'
import type { ReplayedNode } from '../../core/debug/replay/replayed-node.ts'
import { openRunFile } from '../recording/run-file.ts'
import { StateCache } from './state-cache.ts'
import { runCauses } from './run-causes.ts'
import { steppedRun } from './run-moment.ts'
import { divergenceRefusal } from './run-version.ts'
import type { States, WrittenRun } from './replayed-run.ts'

/** Rows of a table that are shown; of a log the last ones are looked for. */
const rowsMax = 200

/** A run as the desk gets it. */
interface DebuggedRun {
  /** As far as it is written just now. */
  readonly written: () => WrittenRun
  readonly states: States
  readonly close?: () => void
}

interface Opened extends DebuggedRun {
  readonly path: string
  readonly giveUp: AbortController
  /** Where the last moment left it: a later one begins there. */
  stepper: Replayer | null
}

/** Shows what the nodes of recorded runs held and why, one moment after the other, as somebody goes through a run. */
export class DebugService {
  readonly #runAt: (path: string) => DebuggedRun
  #opened: Opened | null = null
  #last: Promise<unknown> = Promise.resolve()

  constructor(runAt: (path: string) => DebuggedRun) {
    this.#runAt = runAt
  }

  at(path: string, timeUs: number): Promise<RunMoment> {
    return this.#inTurn(path, async (opened) => {
      const stepper = await stepTo(opened, timeUs)
      return {
        atUs: timeUs,
        ...divergenceOf(stepper),
        nodes: [...stepper.nodes].map(([node, stepped]) => momentNode(node, stepped)),
      }
    })
  }

  /** For how many keys the copies differ at each of these moments. */
  copies(path: string, timesUs: readonly number[]): Promise<readonly number[]> {
    return this.#inTurn(path, async (opened) => {
      const counts: number[] = []
      for (const timeUs of timesUs) {
        const { nodes, difference } = await stepTo(opened, timeUs)
        if (difference !== null) throw divergenceRefusal(opened.written().record, difference)
        counts.push(differingKeys([...nodes.values()].map((node) => node.view()?.store ?? {})))
      }
      return counts
    })
  }

  causes(path: string, seq: number): Promise<RunCauses> {
    return this.#inTurn(path, ({ written, states, giveUp }) =>
      runCauses(written(), seq, { states, signal: giveUp.signal }),
    )
  }

  /** Lets go of the file; a moment under way is given up. */
  close(): void {
    this.#opened?.giveUp.abort()
    this.#opened?.close?.()
    this.#opened = null
  }

  /** One at a time: they share the stepper. */
  #inTurn<T>(path: string, work: (opened: Opened) => Promise<T>): Promise<T> {
    const answer = this.#last.then(async () => {
      const opened = this.#open(path)
      const found = await work(opened)
      if (opened.giveUp.signal.aborted) throw new Refusal(phrase`The run was closed.`)
      return found
    })
    this.#last = answer.catch(() => undefined)
    return answer
  }

  #open(path: string): Opened {
    if (this.#opened?.path === path) return this.#opened
    this.close()
    return (this.#opened = { ...this.#runAt(path), path, giveUp: new AbortController(), stepper: null })
  }
}

/** The desk for whole runs. `labFolder`: where this lab keeps its key. */
export function fileDebugService(labFolder: string): DebugService {
  return new DebugService((path) => {
    const file = openRunFile(path, 'trusting')
    return { written: () => file, states: new StateCache(file, path, labFolder), close: () => file.close() }
  })
}

async function stepTo(opened: Opened, timeUs: number): Promise<Replayer> {
  const { written, states, stepper: from, giveUp } = opened
  return (opened.stepper = await steppedRun(written(), timeUs, { states, from, signal: giveUp.signal }))
}

function momentNode(node: string, stepped: ReplayedNode): MomentNode {
  const { isUp: up, isPaused: paused, disk } = stepped.now
  const tables = [...disk].map(([table, rows]): TablePage => {
    const sorted = [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).slice(-rowsMax)
    return { table, rowCount: rows.size, rows: sorted.map(([key, value]) => ({ key, value })) }
  })
  return { node, up, paused, view: stepped.view(), tables }
}
