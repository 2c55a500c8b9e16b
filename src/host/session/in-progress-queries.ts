/** Queries on the recorded part of a run in progress. */
import type { SeenTexts } from '../../contract/merged-texts.ts'
import type { MessageQuery, WindowQuery } from '../../contract/run.ts'
import type { DoubtQuery, WaitQuery } from '../../core/model/results/wait-chain.ts'
import type { TranscriptQuery } from '../../core/transcript/transcript.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { StudentTask } from '../../core/lab/advice/student-task.ts'
import { adviceFor, type AdvisedStep, type RunningNode } from '../../core/lab/advice/advice.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { ChecksSoFar } from '../../core/lab/checks/checks-so-far.ts'
import type { Demonstration } from '../../core/lab/board/demonstration.ts'
import type { LabRun } from '../../core/lab/run/run-data.ts'
import type { DiskQuery } from '../../core/model/display/disk-table.ts'
import { evidenceOf } from '../demonstrations/evidence.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { ViewedRun } from '../replay/cluster-viewer.ts'
import { takePicture } from '../replay/run-pictures.ts'
import { messageMarks } from '../replay/message-marks.ts'
import { DebugService } from '../run-store/debug-service.ts'
import type { SnapshotStore, WrittenRun } from '../replay/replayed-run.ts'
import { runCrashes } from '../replay/run-crashes.ts'

/** The queries. They return null once the run has ended, when the library answers them instead. */
export type InProgressQueries = ReturnType<typeof createInProgressQueries>

interface Writer {
  readonly path: string
  readonly isSaved: boolean
  readonly checkpoints: SnapshotStore
  rename(name: string, seen?: SeenTexts): string
  readonly measures: Measures
  written(): ViewedRun
  recent(): WrittenRun
}

/** Runs on the writer's thread, because a reader on another thread would lock the writer out. */
export function createInProgressQueries(writer: Writer) {
  const service = new DebugService(() => ({
    written: () => writer.written(),
    recent: () => writer.recent(),
    states: writer.checkpoints,
  }))
  const followed = new Map<string, ChecksSoFar>()
  const eventsAfter = (seq: number): Iterable<TraceEvent> => writer.written().after(seq)
  function checksOf(task: StudentTask & Pick<AdvisedStep, 'advice'>): ChecksSoFar {
    const key = JSON.stringify([task.checks, task.experiment.faults, task.advice])
    return followed.getOrInsertComputed(key, () => new ChecksSoFar(task))
  }
  async function unlessSaved<T>(query: () => T | Promise<T>): Promise<T | null> {
    try {
      return await query()
    } catch (error) {
      // The file was closed before or during the query.
      if (writer.isSaved) return null
      throw error
    }
  }
  return {
    snapshot: (timeUs: number, seq?: number) =>
      unlessSaved(() => service.snapshotAt(writer.path, timeUs, seq)),
    disks: (timeUs: number, query: DiskQuery, seq?: number) =>
      unlessSaved(() => service.disksAt(writer.path, timeUs, query, seq)),
    refusal: (moment: RunMoment | null) =>
      unlessSaved(async () => {
        const reason = await service.refusalAt(writer.path, moment)
        return writer.isSaved ? null : { reason }
      }),
    transcript: (query: TranscriptQuery) => unlessSaved(() => service.transcript(writer.path, query)),
    doubt: (query: DoubtQuery) => unlessSaved(() => service.doubt(writer.path, query)),
    waits: (query: WaitQuery) => unlessSaved(() => service.waits(writer.path, query)),
    /** The moves of a pause share a time, so a moment that is taken during one ends with the latest event. */
    picture: (moment: RunMoment, isPaused: boolean) =>
      unlessSaved(() => {
        const run = {
          ...writer.written(),
          stateBefore: (timeUs: number) => writer.checkpoints.before(timeUs),
        }
        return takePicture(run, writer.measures, isPaused ? { seq: run.trace.length, ...moment } : moment)
      }),
    rename: (name: string, seen?: SeenTexts): string | null =>
      writer.isSaved ? null : writer.rename(name, seen),
    causes: (seq: number) => unlessSaved(() => service.causes(writer.path, seq)),
    crashes: (experiment: Experiment) => unlessSaved(() => runCrashes(writer.written(), experiment)),
    checks: (task: StudentTask, run: Omit<LabRun, 'events'>) =>
      unlessSaved(() => checksOf(task).items(run, eventsAfter)),
    advice: (step: AdvisedStep, run: Omit<LabRun, 'events'>, nodes: readonly RunningNode[]) =>
      unlessSaved(() => adviceFor(step, checksOf(step).runData(run, eventsAfter), nodes)),
    evidence: (demonstration: Demonstration, step: number) =>
      unlessSaved(() => evidenceOf(demonstration, step, writer.written())),
    messages: (request: MessageQuery) => unlessSaved(() => messageMarks(writer.written(), request)),
    window: (request: WindowQuery) => unlessSaved(() => writer.written().window(request)),
  }
}
