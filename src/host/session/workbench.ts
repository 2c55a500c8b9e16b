/**
 * Starts, continues and ends the app's interactive runs, one at a time. Each run is a `Session`, which ends in one of
 * three ways: `retire` finishes and saves it, `discard` deletes it, and `leave` keeps its file for recovery.
 *
 * - To continue a run is to start a new one from one of its moments. The new run first copies its prefix, which is the old
 *   run's trace up to that moment, page by page.
 * - The library is the thread that has the saved runs.
 * - An owner is a program that steers a session, such as a lab's incident. An owned run is saved, and never discarded.
 * - Spares are threads that load their code in advance, so that a live run starts quickly.
 */
import { setOnWallClock } from '#platform/threads.ts'
import { localLaunch, type Launch } from '../../contract/launch.ts'
import type { SeenTexts } from '../../contract/merged-texts.ts'
import type { BranchAnswer } from '../../contract/run.ts'
import { UserError } from '../../contract/user-error.ts'
import type { ContinueOptions, SessionFrame, SessionState } from '../../contract/session.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import { prefixPageLength } from '../../core/driver/continuation.ts'
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { DataFolder } from '../data-folder.ts'
import { appVersion } from '#platform/shipped.ts'
import type { ContinuedRun } from '../branch/continue-run.ts'
import type { DemonstrationPlayer } from './demonstration-player.ts'
import type { Beginning, PrefixPage } from './run-recorder.ts'
import { BackgroundSave } from './background-save.ts'
import { checkRunnable, checkSpeed, sandboxDriver } from '../run/driver-of.ts'
import { Session, type SessionOwner } from './session.ts'
import { SpareCluster } from './spare-cluster.ts'
import type { LibraryCalls } from '../run-store/library-calls.ts'
import type { Caller } from '../../platform/worker-call.ts'

interface Library {
  readonly call: Caller<LibraryCalls>
}

/** Creates the player that makes a demonstration's moves in the session. */
type PlayerOf = (session: Session) => DemonstrationPlayer

/** A run's speed is a multiple of this. */
const realTime = 1
/** The phases in which a run's clock is going. */
const clockPhases: readonly SessionState['phase'][] = ['starting', 'running', 'finishing']

/** Holds the one run that is in progress or has just finished. */
export class Workbench {
  readonly #folder: DataFolder
  readonly #notify: (frame: SessionFrame) => void
  /** Called with the run while one is going in real time, and otherwise with null. */
  readonly #onWallClock: ((run: SessionState | null) => void) | undefined
  #session: Session | null = null
  /** Serializes starting and ending, which are asynchronous. */
  #queue: Promise<unknown> = Promise.resolve()
  /** The run whose continuation is starting. The screen still shows it. */
  #replaced: Session | null = null
  /** Invariant: at most one earlier run is being saved in the background. */
  #saving: BackgroundSave | null = null
  /** The last states of the runs that failed after their clock had started, by their ids. */
  readonly #failed = new Map<string, SessionState>()
  readonly #spares = new SpareCluster(() => this.#session?.state.phase)

  constructor(
    folder: DataFolder,
    notify: (frame: SessionFrame) => void,
    onWallClock?: (run: SessionState | null) => void,
  ) {
    this.#onWallClock = onWallClock
    this.#folder = folder
    this.#notify = notify
  }

  get session(): Session | null {
    return this.#session
  }

  get running(): Session {
    if (this.#session === null) throw new UserError(textFor('run.noneOnWorkbench'))
    return this.#session
  }

  failedRun(id: string): SessionState | undefined {
    return this.#failed.get(id)
  }

  /** Closes the file of a failed run, if that is still the current one. */
  leaveFailed(id: string): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#failed.has(id) && this.#session?.state.runId === id) await this.#end('leave')
    })
  }

  /** Returns a function that queries a run which is still in progress. Null once the run is saved, when the library has it. */
  soFar(id: string): Session['soFar'] | null {
    const session = [this.#session, this.#replaced, this.#saving?.session].find(
      (one) => one?.state.runId === id,
    )
    if (!session || session.state.phase === 'done') return null
    // If the run has been saved meanwhile (it has a fingerprint), its thread may have ended. The query then answers null.
    return (name, ...parameters) =>
      session.soFar(name, ...parameters).catch((error: unknown) => {
        if (session.fingerprint === null) throw error
        return null as never
      })
  }

  /** Names a run, whether it is in progress or saved. A blank name brings back that of its experiment. */
  async rename({ call }: Library, id: string, name: string, seen?: SeenTexts): Promise<string> {
    const given = name.trim() === '' ? '' : name
    const stored = (await this.soFar(id)?.('rename', given, seen)) ?? (await call('rename', id, given, seen))
    // Every page is sent the name of a run in progress.
    if (this.#session?.state.runId === id) this.#session.showName(stored || undefined)
    return stored ?? ''
  }

  /** Wraps the library, so that a call which needs the run that is being saved in the background waits until it is there. */
  afterSaving<L extends Library>(library: L): L {
    const call: Library['call'] = (name, ...parameters) => {
      const saving = this.#saving
      if (saving === null) return library.call(name, ...parameters)
      const listsRuns = name === 'list' || name === 'family'
      const needsSavedRun = listsRuns || namesRun(parameters, saving.session.state.runId)
      if (!needsSavedRun) return library.call(name, ...parameters)
      return saving.done.then(() => library.call(name, ...parameters))
    }
    return { ...library, call }
  }

  /** Starts spare threads for a run like this one. From now on, `refusal` does so too. */
  prepare(likely: Experiment): void {
    this.#spares.enable()
    this.#spares.prepare(likely)
  }

  /** Starts a run in place of the current one; `#makeRoom` says what becomes of that. */
  start(experiment: Experiment, userLaunch?: Launch, speed?: number, playerOf?: PlayerOf): Promise<Session> {
    return this.#enqueue(async () => {
      const launch = userLaunch ?? localLaunch(experiment)
      checkRunnable(experiment, launch)
      if (speed !== undefined) checkSpeed(experiment, speed)
      await this.#makeRoom()
      const session = this.#open(experiment, launch, speed, undefined, playerOf)
      session.removeOtherDatabases()
      return session
    })
  }

  /** Why a run cannot continue from that moment, or else from its end; null if it can. */
  async refusal({ call }: Library, id: string, moment: RunMoment | null): Promise<CatalogueText | null> {
    // Only a run in progress answers here. The library answers for a saved one.
    const answer = await this.soFar(id)?.('refusal', moment)
    // The user is looking at a moment from which the run can go on, so the threads for that are started now.
    if (answer?.reason === null && this.#session?.state.runId === id)
      this.#spares.prepare(this.#session.state.experiment)
    return answer ? answer.reason : call('refusal', id, moment)
  }

  /**
   * Continues the run `id` from a moment, or with null from its end. The current run is saved, unless the continuation is
   * refused. With `savesLater`, the new run may start at once, while the current one is saved in the background.
   */
  continue(
    library: Library,
    id: string,
    moment: RunMoment | null,
    { speed, savesLater = false }: ContinueOptions,
  ): Promise<BranchAnswer> {
    return this.#enqueue(async () => {
      const earlierSave = this.#saving?.hurry()
      const previous = this.#session
      const isCurrent = previous?.state.runId === id
      const currentSpeed = isCurrent ? previous.state.speed : null
      // The fast way starts from the unsaved run, and saves that afterwards. If it is not possible, the run is saved first.
      const mayStartBeforeSave = isCurrent && savesLater && moment !== null
      const beginning = mayStartBeforeSave ? await previous.continued(moment) : null
      await earlierSave
      if (previous !== null && beginning !== null) {
        const chosenSpeed = continuedSpeed(beginning.run, speed, currentSpeed)
        const session = await this.#startBeside(previous, beginning, chosenSpeed)
        noteWhenSaved(library, session)
        return { id, session: session.state }
      }
      return this.#replacing(previous, async () => {
        // The library can continue only a saved run. If the current run is another, it is saved once the library has agreed.
        if (isCurrent) {
          await this.#checkContinuable(library, previous, moment, speed)
          await previous.retire()
        }
        const { run, summary } = await library.call('continued', id, moment)
        const chosenSpeed = continuedSpeed(run, speed, currentSpeed)
        await previous?.retire()
        const session = await this.#startFrom(run, chosenSpeed, (started) =>
          started.takePrefix(prefixPages(library, id, run)),
        )
        noteWhenSaved(library, session)
        return { ...summary, session: session.state }
      })
    })
  }

  /** Starts a run from a prepared beginning, for an owner to steer. The current run is saved meanwhile. */
  startOwned(
    prepare: () => Promise<{ readonly run: ContinuedRun; readonly events: PrefixPage }>,
    ownerOf: (session: Session) => SessionOwner,
  ): Promise<Session> {
    return this.#enqueue(() => {
      const previous = this.#session
      return this.#replacing(previous, async () => {
        const [{ run, events }] = await Promise.all([prepare(), previous?.retire()])
        return this.#startFrom(run, realTime, async (session) => {
          const owner = ownerOf(session)
          session.setOwner(owner)
          await session.takePrefix([events])
          await owner.begin()
        })
      })
    })
  }

  /** `retire` hides a run's end from the screen. If `start` brings no new run in its place, that end is shown after all. */
  async #replacing<T>(previous: Session | null, start: () => Promise<T>): Promise<T> {
    try {
      return await start()
    } finally {
      if (this.#session === previous) previous?.reveal()
    }
  }

  /** Throws the reasons that are known before the run is finished, because finishing it cannot be taken back. */
  async #checkContinuable(
    library: Library,
    session: Session,
    moment: RunMoment | null,
    speed: number | undefined,
  ): Promise<void> {
    const { runId, phase, problem } = session.state
    if (phase === 'failed') throw new UserError(textFor('run.continue.notSaved', { problem: problem ?? '' }))
    const refusal = await this.refusal(library, runId, moment)
    if (refusal !== null) throw new UserError(refusal)
    const { experiment } = session.state
    if (speed !== undefined) checkSpeed({ ...experiment, driver: sandboxDriver(experiment) }, speed)
  }

  async #startFrom(
    run: ContinuedRun,
    speed: number,
    begin: (session: Session) => Promise<void>,
  ): Promise<Session> {
    await this.#makeRoom()
    const session = this.#open(run.experiment, undefined, speed, run)
    session.removeOtherDatabases()
    try {
      await begin(session)
    } catch (error) {
      // The new run has only a copy of its parent's events, so nothing is lost.
      await this.#end('discard')
      throw error
    }
    return session
  }

  /**
   * Starts the continuation of a run that is still paused, and then saves that run in the background. If the start fails,
   * the paused run becomes the current one again.
   */
  async #startBeside(previous: Session, { run, pages }: Beginning, speed: number): Promise<Session> {
    const session = this.#open(run.experiment, undefined, speed, run)
    this.#replaced = previous
    try {
      await session.takePrefix(pages)
    } catch (error) {
      this.#session = previous
      this.#reportClock()
      await session.discard()
      previous.removeOtherDatabases()
      throw error
    } finally {
      this.#replaced = null
    }
    this.#saving = new BackgroundSave(previous, session)
    void this.#saving.done.then(() => {
      this.#saving = null
      session.removeOtherDatabases()
    })
    return session
  }

  #open(
    experiment: Experiment,
    launch?: Launch,
    speed?: number,
    run?: ContinuedRun,
    playerOf?: PlayerOf,
  ): Session {
    const notify = (frame: SessionFrame): void => {
      // Only the current run's frames reach the screen.
      if (this.#session !== null && this.#session !== session) return
      this.#reportClock()
      // If a continuation fails while it starts, the screen goes on showing the run that it was to replace.
      if (this.#replaced !== null && frame.state.phase === 'failed') return
      // The spare threads would take memory from the running cluster.
      if (frame.state.phase === 'running') void this.#spares.drop()
      this.#notify(frame)
    }
    const session = new Session(experiment, this.#folder, appVersion(), notify, launch, speed, run, playerOf)
    void this.#spares.drop()
    void session.saved.then(() => {
      const { state } = session
      if (state.phase === 'failed' && state.nowUs > 0) this.#failed.set(state.runId, state)
    })
    this.#session = session
    return session
  }

  /**
   * Ends the current run before another starts. An owned run is saved, a failed one is left for recovery, and any other is
   * discarded.
   */
  async #makeRoom(): Promise<void> {
    await this.#saving?.hurry()
    // If saving fails, the run is left for recovery.
    if (this.#session?.isOwned) await this.#session.retire().catch(() => undefined)
    return this.#end(this.#session?.state.phase === 'failed' ? 'leave' : 'discard')
  }

  /** Discards the current run. One with an owner is saved instead, and the recording of a failed one is kept. */
  clear(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#saving?.hurry()
      const isKept =
        this.#session !== null && (this.#session.isOwned || this.#failed.has(this.#session.state.runId))
      await (isKept ? this.#makeRoom() : this.#end('discard'))
    })
  }

  /**
   * Finishes and saves the run in progress, so that its data is read back. Resolves also if that fails or takes longer.
   * A run that a lab follows is left for recovery, which also grades it.
   */
  finishWithin(limitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, limitMs)
      void this.#queue.then(async () => {
        const session = this.#session
        const earlierSave = this.#saving?.hurry()
        if (session?.isOwned === false && !session.isGraded) await session.retire().catch(() => undefined)
        await earlierSave
        clearTimeout(timer)
        resolve()
      })
    })
  }

  /** Called when the app closes. A run in progress is recovered at the next start. */
  close(): Promise<void> {
    return this.#enqueue(async () => {
      await Promise.all([this.#end('leave'), this.#saving?.leave(), this.#spares.close()])
    })
  }

  async #end(action: 'discard' | 'leave'): Promise<void> {
    const session = this.#session
    this.#session = null
    this.#reportClock()
    await session?.[action]()
  }

  #reportClock(): void {
    const state = this.#session?.state
    const isLive = state !== undefined && !driverCapabilities[state.experiment.driver].hasVirtualTime
    const isOnWallClock = isLive && clockPhases.includes(state.phase)
    // A paused run may resume at any moment, and must not meet a collection then.
    setOnWallClock(isOnWallClock || (isLive && state.phase === 'paused'))
    this.#onWallClock?.(isOnWallClock ? state : null)
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work)
    this.#queue = result.catch(() => undefined)
    return result
  }
}

/** The speed that was asked for, or else the run's own, but at most real time. Throws if the run cannot have it. */
function continuedSpeed(run: ContinuedRun, asked: number | undefined, current: number | null): number {
  const speed = asked ?? Math.min(realTime, current ?? run.from.speed)
  checkSpeed(run.experiment, speed)
  return speed
}

/** A run is named by a parameter, or by a member of one, as in a report's subject. */
function namesRun(parameters: readonly unknown[], id: string): boolean {
  return parameters.some((value) =>
    (typeof value === 'object' ? Object.values(value ?? {}) : [value]).includes(id),
  )
}

/** Once the continued run is saved, tells the library that it is a branch of its parent. */
function noteWhenSaved({ call }: Library, session: Session): void {
  // A failure is ignored: only the tree of branches would lack an entry, and the app may be closing.
  session.saved
    .then((isSaved) => (isSaved ? call('noteBranch', session.state.runId) : undefined))
    .catch(() => undefined)
}

/**
 * The first `copiedCount` events of the saved run: in packed pages as far as possible, and then the rest with the
 * `completions`, the events that complete what was under way at the moment.
 */
async function* prefixPages(
  { call }: Library,
  id: string,
  { copiedCount, completions }: ContinuedRun,
): AsyncGenerator<PrefixPage> {
  let doneCount = 0
  for (;;) {
    const page = await call('packedParts', id, doneCount, Math.min(prefixPageLength, copiedCount - doneCount))
    if (page === null) break
    yield page
    // Events count from 1, and `next.first` is the first one after the page.
    doneCount = page.next.first - 1
  }
  yield [...(await call('events', id, doneCount, copiedCount - doneCount)), ...completions]
}
