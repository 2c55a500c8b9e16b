/** A sandbox that is finished, or whose process ends first. */
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { textbookCluster, withoutEnd } from '../../../src/core/experiment/sandbox.ts'
import { dataAnswer } from '../../../src/core/narrative/result/data-answer.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { RecordedRun, RunRecord } from '../../../src/host/recording/recorded-run.ts'
import { recoverRun } from '../../../src/host/recording/recovered-run.ts'
import { openRunFile, RunFileWriter, type RunFile } from '../../../src/host/recording/run-file.ts'
import { newRunHead } from '../../../src/host/run/run-experiment.ts'
import { scratchFolder } from './scratch-folder.ts'
import { runExperiment } from './traced-run.ts'

export const notReadBack = 'Unknown, the data was not read back.'
const finishUs = 2_000_000

/** No request follows these, so only the final reads can show what they did. */
export const wipeAll = { kind: 'wipe', target: 'all', atMs: 1_900, untilMs: null } as const
export const destroyAll = { ...wipeAll, kind: 'crash', permanent: true } as const

export function finishedRun(
  protocol: string,
  faults: Experiment['faults'],
  workload: Partial<Experiment['workload']> = {},
): Promise<RecordedRun> {
  const sandbox = withoutEnd(textbookCluster(protocol))
  const experiment: Experiment = {
    ...sandbox,
    name: 'Ended',
    driver: 'simulated',
    durationSeconds: finishUs / 1_000_000,
    workload: { ...sandbox.workload, ...workload },
    faults,
    deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 1_500 }],
  }
  return runExperiment(experiment, { skipsBlame: true })
}

/** The numbers of events before Finish, and before the end of each final read. */
export function cutsOf({ events }: RecordedRun): number[] {
  const later = events.filter(({ timeUs }) => timeUs >= finishUs)
  return later.filter(({ kind }, i) => i === 0 || kind === 'completed').map(({ seq }) => seq - 1)
}

/** The run as the next start finds it, if its process ends after that many events. */
export function killedRun({ experiment, events }: RecordedRun, count: number): RunFile {
  const folder = scratchFolder()
  const [journal, path] = [join(folder, 'journal'), join(folder, 'run.faultline')]
  const isFinishing = events[count - 1]!.timeUs >= finishUs
  const writer = RunFileWriter.begin(journal, newRunHead(isFinishing ? experiment : withoutEnd(experiment)))
  writer.append(events.slice(0, count))
  writer.flush()
  writer.close()
  recoverRun(journal, path, () => undefined)
  const file = openRunFile(path, 'trusting')
  onTestFinished(() => file.close())
  return file
}

export function answerOf(run: RunRecord): string {
  return formatText(dataAnswer({ ...run, narratedEvents: [] }).lead, 'en')
}
