/** Runs `faultline maelstrom test`. */
import { statSync } from 'node:fs'
import { sep } from 'node:path'
import { Refusal } from '../contract/refusal.ts'
import { maelstromKinds } from '../core/model/maelstrom-settings.ts'
import { isTransactional } from '../core/model/operation.ts'
import { isStderrNote } from '../core/model/process-note.ts'
import { phrase } from '../core/model/sentence.ts'
import {
  idleNemeses,
  maelstromExperiment,
  type MaelstromOptions,
} from '../host/experiments/maelstrom-experiment.ts'
import { programLaunch } from '../host/run/program-launch.ts'
import { namedExperiment, type Experiment } from './experiment-source.ts'
import { warn } from './notice.ts'
import { runAndPrint, type RunOutputChoices } from './run-command.ts'
import type { Terminal } from './terminal.ts'

export interface MaelstromFlags extends MaelstromOptions, RunOutputChoices {
  readonly bin: string
  readonly experiment?: string
  readonly logStderr?: boolean
}

export async function maelstromTest(
  flags: MaelstromFlags,
  args: readonly string[],
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { bin, out, json, verbose, language } = flags
  if (bin === '') throw new Refusal(phrase`--bin: is empty, expected a program`)
  const settings =
    flags.experiment === undefined ? maelstromExperiment(flags) : await savedExperiment(flags.experiment)
  if (hasUnusedModel(flags))
    warn(
      terminal,
      phrase`--consistency-models: has no effect on ${flags.workload}; as in Maelstrom, only the transactional workloads use it.`,
      language,
    )
  for (const nemesis of idleNemeses(flags))
    warn(
      terminal,
      phrase`--nemesis: ${nemesis} is left out: a single node has no links to other nodes.`,
      language,
    )
  const { experiment, launch } = programLaunch(settings, {
    bin: isFile(bin) && !/[\\/]/.test(bin) ? `.${sep}${bin}` : bin,
    args,
  })
  const logStderr: Parameters<typeof runAndPrint>[1]['onEvent'] = (event) => {
    if (event.kind !== 'noted' || !isStderrNote(event.note)) return
    terminal.err(
      `${terminal.isInteractive ? '\n' : ''}${event.node}: ${event.note.line}${terminal.isInteractive ? '' : '\n'}`,
    )
  }
  const logging = flags.logStderr === true && { onEvent: logStderr }
  return runAndPrint(experiment, { out, json, verbose, language, launch, ...logging }, terminal, signal)
}

/** `lin-kv` is always checked for linearizability. */
function hasUnusedModel({ workload, consistencyModels = [] }: MaelstromOptions): boolean {
  if (isTransactional(maelstromKinds[workload])) return false
  return consistencyModels.some((model) => workload !== 'lin-kv' || model.toLowerCase() !== 'linearizable')
}

/** As in Maelstrom, a bare name is a file in the working directory. Failing that, it is looked up on PATH. */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

async function savedExperiment(source: string): Promise<Experiment> {
  const experiment = await namedExperiment(source, [])
  if (experiment.protocol === 'maelstrom') return experiment
  throw new Refusal(phrase`${source}: the protocol is "${experiment.protocol}", expected "maelstrom"`)
}
