/** The settings from which the host makes a Maelstrom experiment for the app. */
import type { MaelstromWorkload, Nemesis, Topology } from '../../../core/model/external/maelstrom-settings.ts'
import type { Program } from '../../../contract/launch.ts'

/** Each member is the flag of `faultline maelstrom test` with that name, in its unit. */
export interface MaelstromForm {
  readonly workload: MaelstromWorkload
  readonly nodeCount: number
  readonly rate: number
  readonly timeLimit: number
  readonly latency: number
  readonly topology: Topology
  readonly nemesis: readonly Nemesis[]
  readonly nemesisInterval: number
  readonly recoveryTime: number
}

/** A node program that ships with Faultline. The extra argument `--bug` enables its bug. */
export interface MaelstromSample {
  readonly workload: MaelstromWorkload
  readonly language: 'JavaScript' | 'Python'
  readonly program: Program
}
