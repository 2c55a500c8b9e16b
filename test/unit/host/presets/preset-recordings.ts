/**
 * Records each preset once per state of the sources, for all test files and runners. Checking a run and finding its
 * blame take about ten times as long as reading its recording.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { inflateRawSync } from 'node:zlib'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import type { CheckedRun } from '../../../../src/host/recording/recorded-run.ts'
import { runExperiment } from '../../../../src/host/run/run-experiment.ts'
import { hashOf, pack } from '../../../../src/platform/node/bytes.ts'
import { makeFolder, remove, writeAtomically } from '../../../../src/platform/node/files.ts'
import { rootFolder } from '../../../../src/platform/node/shipped.ts'
import { sourceHash } from '../../../../src/platform/node/source-hash.ts'

export interface Recording {
  readonly run: CheckedRun
  readonly events: readonly TraceEvent[]
}

const simulatedPresets = readPresets(() => undefined).map(({ experiment }) => ({
  ...experiment,
  driver: 'simulated',
}))

let currentFolder: string | undefined

/** The shared recording, if the experiment is an unchanged, simulated preset; otherwise null. */
export async function presetRecording(experiment: Experiment): Promise<Recording | null> {
  if (!simulatedPresets.some((preset) => isDeepStrictEqual(preset, experiment))) return null
  currentFolder ??= recordingsFolder(rootFolder)
  return recordOnce(experiment, currentFolder)
}

/** The folder for the recordings of a checkout's current sources. Those of earlier sources are deleted. */
export function recordingsFolder(root: string): string {
  // The format of `serialize` depends on the version of V8.
  const name = `${sourceHash(join(root, 'src'))}-${process.versions.v8}`
  const folder = join(root, 'node_modules', '.tmp', 'recordings', name)
  makeFolder(folder)
  for (const other of readdirSync(dirname(folder))) if (other !== name) remove(join(dirname(folder), other))
  return folder
}

/** Two workers may record the same experiment at once. Then the second replaces the first's file. */
export async function recordOnce(experiment: Experiment, folder: string): Promise<Recording> {
  const path = join(folder, hashOf(Buffer.from(JSON.stringify(experiment))))
  if (existsSync(path)) return deserialize(inflateRawSync(readFileSync(path))) as Recording
  const events: TraceEvent[] = []
  const run = await runExperiment(experiment, { onEvent: (event) => events.push(event) })
  writeAtomically(path, pack(serialize({ run, events })))
  return { run, events }
}
