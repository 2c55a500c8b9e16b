/** The host's list of tools, and what the host and a tool give each other. */
import type { ToolApi } from '../contract/channels.ts'
import type { HistoryProgress } from '../contract/history.ts'
import type { LabHistory } from '../contract/lab.ts'
import type { ExperimentFile } from '../core/experiment/experiment-file.ts'
import type { Experiment } from '../core/experiment/experiment.ts'
import type { HistoryStep } from '../core/lab/lab.ts'
import { historiesTool } from '../tools/histories/host/tool.ts'
import { systemsTool } from '../tools/systems/host/tool.ts'
import type { DataFolder } from './data-folder.ts'
import type { HostOptions } from './host.ts'
import type { LibraryThread } from './labs/lab-library.ts'
import type { Workbench } from './session/workbench.ts'

export interface ToolServices {
  readonly options: HostOptions
  readonly folder: DataFolder
  readonly library: LibraryThread
  readonly workbench: Workbench
  readonly onHistoryProgress: (progress: HistoryProgress) => void
}

export interface StartedTool {
  readonly api: Partial<ToolApi>
  /** Completes an experiment for a real system that the file does not describe. */
  readonly describeSystem?: (file: ExperimentFile) => Promise<Experiment>
  readonly close?: () => Promise<void>
}

export interface HostTool {
  readonly start: (services: ToolServices) => StartedTool
  /** The first operations of the history of a lab's step, and the checkers' verdicts. */
  readonly checkHistoryStep?: (step: HistoryStep, operationsMax: number) => Promise<LabHistory>
}

export const tools: readonly HostTool[] = [historiesTool, systemsTool]
