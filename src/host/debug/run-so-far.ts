/** Queries on the recorded part of a run in progress. */
import type {
  EventWindow,
  MessageQuestion,
  RunCauses,
  RunMoment,
  WindowQuestion,
} from '../../contract/run.ts'
import type { MessageSample } from '../../contract/session.ts'
import { messageMarks } from './message-marks.ts'
import { DebugService } from './debug-service.ts'
import { RecentStates } from './recent-states.ts'
import type { WrittenRun } from './replayed-run.ts'

/** The queries. They return null once the run has ended, when the library answers them instead. */
export type RunSoFar = {
  readonly moment: (timeUs: number) => Promise<RunMoment | null>
  readonly copies: (timesUs: readonly number[]) => Promise<readonly number[] | null>
  readonly causes: (seq: number) => Promise<RunCauses | null>
  readonly messages: (question: MessageQuestion) => Promise<MessageSample | null>
  readonly window: (question: WindowQuestion) => Promise<EventWindow | null>
}

interface Writer {
  readonly path: string
  readonly isKept: boolean
  written(): WrittenRun
}

/** Runs on the writer's thread, because a reader on another thread would lock the writer out. */
export function runSoFar(writer: Writer): RunSoFar {
  const service = new DebugService(() => ({ written: () => writer.written(), states: new RecentStates() }))
  async function unlessKept<T>(ask: () => T | Promise<T>): Promise<T | null> {
    try {
      return await ask()
    } catch (error) {
      // The file was closed before or during the query.
      if (writer.isKept) return null
      throw error
    }
  }
  return {
    moment: (timeUs) => unlessKept(() => service.at(writer.path, timeUs)),
    copies: (timesUs) => unlessKept(() => service.copies(writer.path, timesUs)),
    causes: (seq) => unlessKept(() => service.causes(writer.path, seq)),
    messages: (question) => unlessKept(() => messageMarks(writer.written(), question)),
    window: (question) => unlessKept(() => writer.written().window(question)),
  }
}
