/** Reads from a demonstration's recording what it has shown. */
import { checkRun } from '../../core/experiment/run-checker.ts'
import { harmOf, type Demonstration } from '../../core/lab/demonstration.ts'
import type { Reason } from '../../core/model/display/guide.ts'
import { Commentary } from '../../core/protocol/_parts/commentary.ts'
import { Replayer } from '../../core/replay/replayer.ts'
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import { historyOf } from '../../core/trace/history.ts'
import { recordedSetup } from '../replay/replay-setup.ts'
import type { WrittenRun } from '../replay/replayed-run.ts'

export interface Evidence {
  readonly harm: CatalogueText | null
  readonly reason: Reason | null
}

export function evidenceOf(demonstration: Demonstration, run: WrittenRun): Evidence {
  const events = [...run.after(0)]
  const { verdicts } = checkRun(run.record.experiment, events, { isUnfinished: true })
  const setup = recordedSetup(run.record)
  const commentary = new Commentary(setup.protocol)
  const replayer = new Replayer({ ...setup, protocol: commentary.protocol }, null)
  const reasons = events.flatMap((event) => {
    if (replayer.difference === null) replayer.observe(event)
    return commentary.takeReasons()
  })
  const { reason } = demonstration
  return {
    harm: harmOf(demonstration, verdicts, historyOf(events)),
    reason: reasons.findLast(({ node, id }) => node === reason?.node && id === reason.id) ?? null,
  }
}
