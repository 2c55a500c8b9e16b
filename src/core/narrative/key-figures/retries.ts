/** Key figures for the load that retries add, in experiments that change the clients' timeout or backoff. */
import { textFor } from '../../text/catalogue-text.ts'
import { siteClientTimeouts } from '../../workload/policy/client-policy.ts'
import type { KeyFigure } from '../../protocol/_parts/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const retryFigures: FigureSource = {
  isAboutService: true,
  figures: amplification,
}

/** The minimum number of requests per operation at which retries are reported. */
const attemptsMin = 1.05

function amplification({ experiment, measures }: MeasuredRun): readonly KeyFigure[] {
  const { policy } = experiment.workload
  const isCustom =
    policy.timeoutMs !== siteClientTimeouts(experiment).timeoutMs || policy.backOff.kind !== 'none'
  const value = measures.attemptsPerOperation
  // Redirects count as requests too, so their number alone does not show that a fault made clients retry.
  const isDisrupted = measures.disruptions.some(({ faults }) => faults.length > 0)
  if (!isCustom || !isDisrupted || value === null || value < attemptsMin) return []
  return [
    {
      name: 'attemptsPerOperation',
      value,
      sentence: textFor('figure.retries', { attempts: value.toFixed(1) }),
    },
  ]
}
