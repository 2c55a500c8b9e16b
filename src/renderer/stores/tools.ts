/** The window's list of tools, and what each adds to it. The first screen loads this, so a tool loads the rest on demand. */
import type { Component } from 'vue'
import type { SessionState } from '../../contract/session.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { historiesTool } from '../../tools/histories/renderer/tool.ts'
import { systemsTool } from '../../tools/systems/renderer/tool.ts'
import type { ChosenFile } from '../kit/files/file-dialog.ts'

export interface HistoriesTool {
  readonly screen: Component
  /** Opens logs as one history on that screen, which the caller shows. */
  readonly openFiles: (files: readonly ChosenFile[]) => Promise<void>
  /** The same for the operations of a saved run. */
  readonly openRun: (id: string, title: string) => Promise<void>
}

/** Asks the host to start a run with processes that the user has named. */
export type RequestLaunch = (experiment: Experiment) => Promise<SessionState>

export interface SystemsTool {
  /** The fields that take the place of the preview. */
  readonly launchFields: Component
  /** A section of the settings of a Maelstrom experiment. */
  readonly repeatedFaults: Component
  /** Describes the draft's system with the chosen adapter. */
  readonly loadAdapter: () => Promise<void>
  /** Opens the Experiment tab at the field for the user's program. */
  readonly editProgram: () => Promise<void>
  /**
   * How to start an experiment on real processes. Null if the user must first complete or review it, and has been told
   * so. `isCurrent`: it is the workbench's experiment.
   */
  readonly prepareLaunch: (experiment: Experiment, isCurrent: boolean) => Promise<RequestLaunch | null>
}

export const tools: { readonly histories?: HistoriesTool; readonly systems?: SystemsTool } = {
  histories: historiesTool,
  systems: systemsTool,
}
