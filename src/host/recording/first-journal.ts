import { move, piecesOf, remove } from '#platform/files.ts'
import { migrateClockFaults } from '../../core/experiment/clock-migration.ts'
import type { RunHead } from './recorded-run.ts'
import { EventGuard, recordedExperiment } from './recording-guard.ts'
import { RunFileWriter } from './run-file.ts'

/**
 * Earlier versions kept a run under way as JSON lines: what the run is, then its events and, now and then, the experiment as
 * it became. Writes what such a journal holds, up to the first line that is not whole, into a run file without an end.
 */
export function convertJournal(journal: string, path: string): void {
  const values = valuesOf(journal)
  const head = values.next().value as RunHead | undefined
  if (head === undefined) return
  const temporary = `${path}.writing`
  remove(temporary)
  const file = RunFileWriter.begin(temporary, {
    ...head,
    experiment: migrateClockFaults(recordedExperiment(head.experiment)),
  })
  const guard = new EventGuard()
  try {
    for (const value of values) {
      if ('experiment' in value) file.amend(migrateClockFaults(recordedExperiment(value.experiment)))
      else file.append([guard.see(value)])
    }
  } catch {
    // The line was cut short by what ended the lab; nothing after it is of use.
  }
  file.flush()
  file.close()
  move(temporary, path)
}

const partBytes = 1 << 20

/** Line by line, because a long run's journal is longer than a text may be; ends at the first line that is not whole. */
function* valuesOf(path: string): Generator<object, undefined> {
  const decoder = new TextDecoder()
  let rest = ''
  for (const piece of piecesOf(path, partBytes)) {
    const lines = (rest + decoder.decode(piece, { stream: true })).split('\n')
    rest = lines.pop()!
    for (const line of lines) yield JSON.parse(line) as object
  }
}
