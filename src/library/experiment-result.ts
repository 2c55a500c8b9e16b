/** `runExperiment`: a simulated run with the verdicts and the fingerprint of `faultline run`. */
import type { ExperimentResult } from 'faultline'
import { isObject } from '../contract/guard/field.ts'
import { UserError } from '../contract/user-error.ts'
import { checkExperiment } from '../core/experiment/check-experiment.ts'
import { driverCapabilities } from '../core/experiment/experiment.ts'
import { resultText } from '../core/narrative/result/result-text.ts'
import { resultOf } from '../core/narrative/run-summary.ts'
import { summaryFilter } from '../core/narrative/summary-events.ts'
import { protocolInfoOf } from '../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../core/trace/event.ts'
import { formatText } from '../core/text/format.ts'
import { problemAt, textFor } from '../core/text/catalogue-text.ts'
import { runAnswer } from '../core/narrative/result/run-answer.ts'
import { loadCode } from '../drivers/code/load-code.ts'
import { runnableExperiment } from '../host/experiments/experiment-text.ts'
import { withBlame } from '../host/run/run-blame.ts'

export async function experimentResult(file: object): Promise<ExperimentResult> {
  const experiment = runnableExperiment(
    isObject(file) && !Array.isArray(file) ? { driver: 'simulated', ...file } : file,
  )
  if (!driverCapabilities[experiment.driver].isDeterministic)
    throw new UserError(problemAt('driver', textFor('source.simulatedOnly')))
  await loadCode(experiment)
  const narratedEvents: TraceEvent[] = []
  const isInSummary = summaryFilter(protocolInfoOf(experiment))
  let endUs = 0
  const checked = checkExperiment(experiment, {
    onEvent(event) {
      endUs = event.timeUs
      if (isInSummary(event)) narratedEvents.push(event)
    },
  })
  const { verdicts, measures, moveRows, fingerprint } = await withBlame({ ...checked, experiment })
  return {
    answer: runAnswer({ experiment, measures, verdicts }),
    result: resultText(resultOf({ experiment, measures, verdicts, moveRows, narratedEvents, endUs }), 'en'),
    fingerprint,
    verdicts: verdicts.map(({ check, answer, sentence, promised, applies }) => ({
      check,
      answer,
      promised: promised !== false,
      ...(applies === false && { applies }),
      sentence: formatText(sentence, 'en'),
    })),
    operations: measures.operations,
    availability: measures.availability,
    disruptions: measures.disruptions,
  }
}
