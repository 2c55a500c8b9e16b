/** The sequence of a recorded run's violation. */
import { UserError } from '../../contract/user-error.ts'
import { nodeIds } from '../../core/model/identity.ts'
import { scriptEndOf } from '../../core/model/settings/script-end.ts'
import type { Verdict } from '../../core/model/verdict.ts'
import { sequenceOf } from '../../core/narrative/sequence/sequence-of.ts'
import type { Sequence } from '../../core/narrative/sequence/sequence.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { ReplaySetup } from '../../core/replay/replayer.ts'
import { loadCode } from '../../drivers/code/load-code.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { openRunFile, type RunFile } from '../recording/run-file.ts'
import { recordedSetup } from './replay-setup.ts'

/** A longer run is not replayed, which would take seconds. */
const replayedEventsMax = 300_000

/**
 * Shows the violation of `check`. By default that is the check for which the run was shrunk, or else the earliest
 * violation, of a guarantee if there is one. Null if nothing was violated. It runs no user's code unless `runsCode` is set.
 */
export function sequenceOfRun(
  { record, trace }: Pick<RunFile, 'record' | 'trace'>,
  check = record.shrunk?.check,
  { runsCode = false } = {},
): Sequence | null {
  const violated = record.verdicts.filter(({ answer }) => answer === 'illegal').sort(byPrecedence)
  const verdict = violated.find((item) => item.check === check) ?? violated[0]
  if (verdict === undefined) return null
  const info = protocolInfoOf(record.experiment)
  const isReplayed = trace.length <= replayedEventsMax && (runsCode || record.experiment.code === undefined)
  return sequenceOf({
    // Each of the three passes would read and parse the file again.
    trace: trace.length <= replayedEventsMax ? [...trace] : trace,
    verdict,
    nodes: nodeIds(record.experiment.nodes),
    isOpaque: record.experiment.system !== undefined,
    script: scriptEndOf(record.experiment),
    explain: (note, node) => info.explain(note, node),
    protocol: info.id,
    replay: isReplayed ? replayOf(record) : undefined,
  })
}

/** The steps of a user's protocol also show how they changed its state. That takes a replay in the sandbox. */
export async function sequenceWithStates(
  run: Pick<RunFile, 'record' | 'trace'>,
  check?: string,
): Promise<Sequence | null> {
  await loadCode(run.record.experiment)
  return sequenceOfRun(run, check, { runsCode: true })
}

export async function sequenceOfFile(path: string, check?: string): Promise<Sequence | null> {
  const file = openRunFile(path, 'trusting')
  try {
    return await sequenceWithStates(file, check)
  } finally {
    file.close()
  }
}

function byPrecedence(a: Verdict, b: Verdict): number {
  const timeOf = ({ atUs }: Verdict): number => atUs ?? Number.MAX_SAFE_INTEGER
  return Number(a.promised === false) - Number(b.promised === false) || timeOf(a) - timeOf(b)
}

/** Undefined if the run cannot be replayed. */
function replayOf(record: RunRecord): ReplaySetup | undefined {
  if (record.experiment.recording === 'light') return undefined
  try {
    return recordedSetup(record)
  } catch (error) {
    if (error instanceof UserError) return undefined
    throw error
  }
}
