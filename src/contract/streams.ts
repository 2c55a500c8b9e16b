import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { CampaignState } from './campaign.ts'
import type { CodeProgress, WatchedCode } from './code.ts'
import type { HistoryProgress } from './history.ts'
import type { GradingProgress } from './lab.ts'
import type { LibraryProgress } from './run.ts'
import type { SessionFrame } from './session.ts'
import type { TheoryProgress } from './theory.ts'
import type { WindowEvent } from './window-channels.ts'

/**
 * The reason why the web edition may be unable to save data: the browser provides no storage, it is full, or it was
 * cleared; or the page's server forbids the database.
 */
export type StorageProblem = 'none' | 'full' | 'failed' | 'cleared' | 'forbidden'

/** Declares a stream. The returned value is unused and only carries the type of the stream's frames. */
const streamOf = <Frame>(): Frame[] => []

const streamTable = {
  session: streamOf<SessionFrame>(),
  history: streamOf<HistoryProgress>(),
  library: streamOf<LibraryProgress>(),
  grading: streamOf<GradingProgress>(),
  campaign: streamOf<CampaignState>(),
  theory: streamOf<TheoryProgress>(),
  code: streamOf<CodeProgress>(),
  codeFile: streamOf<WatchedCode>(),
  storage: streamOf<StorageProblem>(),
  /** The fate of a file that another program has changed in the data folder. */
  fileProblem: streamOf<CatalogueText>(),
  /** The page's own client sends it. */
  connection: streamOf<'lost' | 'restored'>(),
  window: streamOf<WindowEvent>(),
}

export type StreamName = keyof typeof streamTable

/** The streams that the host pushes to the renderer, with the types of their frames. */
export type AppStreams = { readonly [S in StreamName]: (typeof streamTable)[S][number] }

export const streams: readonly StreamName[] = Object.keys(streamTable) as StreamName[]

export function isStream(name: string): name is StreamName {
  return Object.hasOwn(streamTable, name)
}
