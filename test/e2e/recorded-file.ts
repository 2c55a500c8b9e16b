import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { exitCodes } from '../../src/cli/exit-code.ts'
import { cliProgram } from '../bundle.ts'

/** What the command line prints; it must have succeeded. */
export async function printed(parameters: readonly string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [...cliProgram, ...parameters])).stdout
}

/** Records a short simulated run of a preset on the command line: a run file as a friend would send one. */
export async function recordedFile(preset: string, seed: number, folder: string): Promise<string> {
  const path = join(folder, `${preset}-${seed}.faultline`)
  const parameters = ['--driver', 'simulated', '--duration', '6', '--seed', String(seed), '--out', path]
  try {
    await printed(['run', preset, ...parameters])
  } catch (error) {
    // A violation is an answer too, and the run is written all the same.
    if ((error as { code?: unknown }).code !== exitCodes.illegal) throw error
  }
  return path
}
