/** Serves node states and event causes of recorded runs to the workbench. */
import { UserError } from '../../contract/user-error.ts'
import type { SnapshotNode, RunCauses, RunSnapshot } from '../../contract/run.ts'
import type { DoubtQuery, WaitChain, WaitingRequest, WaitQuery } from '../../core/model/results/wait-chain.ts'
import type { Transcript, TranscriptQuery } from '../../core/transcript/transcript.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import type { DiskQuery, DiskTable } from '../../core/model/display/disk-table.ts'
import { imageSource } from '../../core/protocol/_parts/on-disk/image-source.ts'
import { readDisks } from '../../core/protocol/_parts/on-disk/read-disks.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { divergenceOf } from '../../core/replay/divergence.ts'
import type { Replayer } from '../../core/replay/replayer.ts'
import type { ReplayedNode } from '../../core/replay/replayed-node.ts'
import { openRunFile } from '../recording/run-file.ts'
import { CodeStates } from '../replay/code-states.ts'
import { continuableMoment } from '../branch/continue-run.ts'
import { checkCopyable } from '../branch/copied-code-state.ts'
import { measurePrefix } from '../branch/measure-prefix.ts'
import { StateCache } from '../replay/state-cache.ts'
import { runCauses } from '../replay/run-causes.ts'
import { replayRunTo } from '../replay/run-snapshot.ts'
import { WaitReader } from '../replay/wait-reader.ts'
import { TranscriptReader } from '../replay/run-transcript.ts'
import { divergenceError } from '../replay/run-version.ts'
import { type SnapshotStore, type WrittenRun, reasonsKeptUs } from '../replay/replayed-run.ts'

/** A run that the service can inspect. */
interface DebuggedRun {
  /** Returns the part of the run that has been recorded so far. */
  readonly written: () => WrittenRun
  /** The same, for a reader that mostly wants the latest events. */
  readonly recent?: () => WrittenRun
  readonly states: SnapshotStore
  /** Only a saved run has one. */
  readonly measuresStore?: Pick<StateCache, 'measures' | 'putMeasures'>
  readonly close?: () => void
}

interface OpenRun extends DebuggedRun {
  readonly path: string
  readonly controller: AbortController
  /** The replayer of the previous request. A request for a later time continues from it. */
  replayer: Replayer | null
  /** The time that was last asked for. */
  atUs: number
  /** Null unless the run is of a user's protocol. */
  readonly codeStates: CodeStates | null
  transcript?: TranscriptReader
  waits?: WaitReader
}

/** A replay to the end of a run, for which nobody has asked yet. A request for another run ends it. */
interface Preparation {
  readonly path: string
  /** A request for this time or a later one waits for it, and one for an earlier time ends it. */
  fromUs: number
  hasBegun: boolean
}

/** A longer run takes many seconds to replay, which is too much to spend on a guess. */
const preparedEventsMax = 500_000
/** A continuation measures a shorter run by itself, without a wait that shows. */
const measuredEventsMin = 20_000

/** Answers requests one at a time, and reuses the replayer while the user moves through a run. */
export class DebugService {
  readonly #openRun: (path: string) => DebuggedRun
  #opened: OpenRun | null = null
  #queue: Promise<unknown> = Promise.resolve()
  readonly #preparations = new Set<Preparation>()

  constructor(openRun: (path: string) => DebuggedRun) {
    this.#openRun = openRun
  }

  /** Resolves when the requests so far have been answered, and their checkpoints stored. */
  get settled(): Promise<unknown> {
    return this.#queue
  }

  snapshotAt(path: string, timeUs: number, seq?: number): Promise<RunSnapshot> {
    return this.#enqueue(path, timeUs, async (opened) => {
      const replayer = await replayTo(opened, timeUs, seq)
      return {
        atUs: timeUs,
        ...divergenceOf(replayer),
        nodes: [...replayer.nodes].map(([node, replayed]) => {
          const state = opened.codeStates?.of(node, replayed)
          return { ...snapshotNode(node, replayed, timeUs), ...(state && { state }) }
        }),
      }
    })
  }

  /** The contents of the nodes' disks at a time. The trace has every write, so this also works where the replay diverges. */
  disksAt(path: string, timeUs: number, query: DiskQuery, seq?: number): Promise<DiskTable> {
    return this.#enqueue(path, timeUs, async (opened) => {
      const { protocol, presentNodes, diskActivity, accounts } = await replayTo(opened, timeUs, seq)
      const disks = presentNodes.map(([node, replayed]) => ({
        node,
        view: replayed.view(),
        disk: replayed.replayState.disk,
      }))
      return readDisks(imageSource(protocol, disks, diskActivity, accounts), query)
    })
  }

  /** Why the run cannot continue on the workbench from that moment, or else from its end; null if it can. */
  refusalAt(path: string, wanted: RunMoment | null): Promise<CatalogueText | null> {
    return this.#enqueue(path, wanted?.atUs ?? Infinity, async (opened) => {
      try {
        const run = opened.written()
        const { atUs, seq } = continuableMoment(run, wanted)
        const replayer = await replayTo(opened, atUs, seq)
        if (replayer.difference !== null) throw divergenceError(run.record, replayer.difference)
        checkCopyable(replayer)
        return null
      } catch (error) {
        if (error instanceof UserError) return error.sentence
        throw error
      }
    })
  }

  transcript(path: string, query: TranscriptQuery): Promise<Transcript> {
    return this.#enqueue(path, query.timeUs, (opened) => readTranscript(opened, query))
  }

  /** Replays what the cluster's view of a saved run's end will need. A request for an earlier time ends the work. */
  prepareCluster(path: string): Promise<void> {
    return this.#prepare(path, Infinity, async (opened, preparation) => {
      const run = opened.written()
      if (run.trace.length > preparedEventsMax) return
      // The view first asks whether the run can continue, which is a little before its end.
      const { atUs } = continuableMoment(run, null)
      preparation.fromUs = atUs
      await replayTo(opened, atUs)
      await readTranscript(opened, { timeUs: run.record.durationUs ?? atUs, onlyMoves: false })
    })
  }

  /** Stores checkpoints up to a saved run's last moment. */
  prepareCheckpoints(path: string): Promise<void> {
    return this.#prepare(path, 0, async (opened) => {
      const { atUs, seq } = continuableMoment(opened.written(), null)
      await replayTo(opened, atUs, seq)
    })
  }

  /** Stores the measures of a saved run's last moment, unless its file has some. */
  prepareMeasures(path: string): Promise<void> {
    return this.#prepare(path, 0, async ({ written, measuresStore, controller }) => {
      const run = written()
      if (run.trace.length < measuredEventsMin || measuresStore?.measures.length !== 0) return
      measuresStore.putMeasures(await measurePrefix(run, continuableMoment(run, null), controller.signal))
    })
  }

  waits(path: string, query: WaitQuery): Promise<readonly WaitingRequest[]> {
    return this.#readWaits(path, query, (reader, run) => reader.read(run, query))
  }

  doubt(path: string, query: DoubtQuery): Promise<WaitChain> {
    return this.#readWaits(path, query, (reader, run) => reader.readDoubt(run, query))
  }

  #readWaits<T>(
    path: string,
    { timeUs }: WaitQuery,
    read: (reader: WaitReader, run: WrittenRun) => Promise<T>,
  ): Promise<T> {
    return this.#enqueue(path, timeUs, (opened) => {
      const { written, recent = written, states, controller } = opened
      opened.waits ??= new WaitReader(states, controller.signal)
      return read(opened.waits, recent())
    })
  }

  causes(path: string, seq: number): Promise<RunCauses> {
    return this.#enqueue(path, 0, ({ written, states, controller }) =>
      runCauses(written(), seq, { states, signal: controller.signal }),
    )
  }

  /** Closes the file and aborts the current request. */
  close(): void {
    this.#opened?.controller.abort()
    this.#opened?.close?.()
    this.#opened = null
  }

  /** Requests are serialized, because they share the replayer. `atUs` is the time that one is about, or 0 if that is unknown. */
  #enqueue<T>(path: string, atUs: number, work: (opened: OpenRun) => Promise<T>): Promise<T> {
    this.#makeWayFor(path, atUs)
    const pending = this.#queue.then(async () => {
      const opened = this.#open(path)
      // Work whose file was closed meanwhile may also fail, as when it has waited for the sandbox to load.
      return work(opened).finally(() => {
        if (opened.controller.signal.aborted) throw new UserError(textFor('run.closed'))
      })
    })
    this.#queue = pending.catch(() => undefined)
    return pending
  }

  #prepare(
    path: string,
    fromUs: number,
    work: (opened: OpenRun, own: Preparation) => Promise<void>,
  ): Promise<void> {
    const own: Preparation = { path, fromUs, hasBegun: false }
    const prepared = this.#enqueue(path, Infinity, async (opened) => {
      if (!this.#preparations.has(own)) return
      own.hasBegun = true
      await work(opened, own).finally(() => this.#preparations.delete(own))
    })
    this.#preparations.add(own)
    return prepared
  }

  #makeWayFor(path: string, atUs: number): void {
    for (const preparation of this.#preparations) {
      if (preparation.path === path && atUs >= preparation.fromUs) continue
      this.#preparations.delete(preparation)
      if (preparation.hasBegun) this.close()
    }
  }

  #open(path: string): OpenRun {
    if (this.#opened?.path === path) return this.#opened
    this.close()
    const run = this.#openRun(path)
    return (this.#opened = {
      ...run,
      codeStates: run.written().record.experiment.code === undefined ? null : new CodeStates(),
      path,
      controller: new AbortController(),
      replayer: null,
      atUs: 0,
    })
  }
}

/** Creates the service for finished runs. `dataFolder` holds the signing key of the state cache. */
export function fileDebugService(dataFolder: string): DebugService {
  return new DebugService((path) => {
    const file = openRunFile(path, 'trusting')
    const states = new StateCache(file, path, dataFolder)
    return { written: () => file, states, measuresStore: states, close: () => file.close() }
  })
}

function readTranscript(opened: OpenRun, query: TranscriptQuery): Promise<Transcript> {
  const { written, recent = written, states, controller } = opened
  const { hidesFaults = false } = query
  if (opened.transcript?.hidesFaults !== hidesFaults)
    opened.transcript = new TranscriptReader({ states, signal: controller.signal }, hidesFaults)
  return opened.transcript.read(recent(), query)
}

async function replayTo(opened: OpenRun, timeUs: number, untilSeq?: number): Promise<Replayer> {
  const { written, states, replayer: from, controller, codeStates } = opened
  opened.atUs = timeUs
  const watchedFromUs = (): number => opened.atUs - reasonsKeptUs
  const observer = codeStates?.until(timeUs)
  const options = {
    states,
    from,
    untilSeq,
    watchedFromUs,
    signal: controller.signal,
    ...(observer && { observer }),
  }
  return (opened.replayer = await replayRunTo(written(), timeUs, options))
}

function snapshotNode(node: string, replayed: ReplayedNode, atUs: number): SnapshotNode {
  const { isUp: up, isPaused: paused } = replayed.replayState
  const view = replayed.view(atUs)
  return { node, up, paused, view, ...replayed.activity(view) }
}
