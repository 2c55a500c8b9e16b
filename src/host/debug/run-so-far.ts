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

/** What can be asked of the past of a run that goes on. Null: it has ended meanwhile, and the library knows. */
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

/** Answers on the thread that writes the file: a reader on another one would lock the writer out. */
export function runSoFar(writer: Writer): RunSoFar {
  const service = new DebugService(() => ({ written: () => writer.written(), states: new RecentStates() }))
  async function unlessKept<T>(ask: () => T | Promise<T>): Promise<T | null> {
    try {
      return await ask()
    } catch (error) {
      // The file was closed, before the answer or in the middle of it.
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
