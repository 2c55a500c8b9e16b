/** The default timeouts of an experiment with sites, which follow its longest latency. */
import { longestOneWayMs, timeoutMsFor, type Placement } from '../model/settings/sites.ts'
import { completeConfig, type Config, type ProtocolInfo } from '../protocol/contract.ts'
import { siteClientTimeouts } from '../workload/policy/client-policy.ts'
import type { Experiment } from './experiment.ts'

/** Durations that do not depend on the network. */
const localDurations = ['workMs']

/** The protocol's settings whose defaults differ with these latencies. `config` holds the user's settings. */
export function siteConfigDefaults(placement: Placement, info: ProtocolInfo, config: Config): Config {
  const oneWayMs = longestOneWayMs(placement)
  if (oneWayMs === 0) return {}
  const wanted =
    info.longLinkDefaults?.(oneWayMs, completeConfig(info.configFields, config)) ??
    scaledDurations(oneWayMs, info)
  return Object.fromEntries(
    info.configFields.flatMap((field) => {
      const value = wanted[field.name]
      if (field.kind !== 'number' || typeof value !== 'number' || value === field.default) return []
      return [[field.name, Math.min(field.max, value)]]
    }),
  )
}

/** One factor for all durations keeps their ratios, on which a protocol's own rules depend. */
function scaledDurations(
  oneWayMs: number,
  { configFields, faultModel: { timeouts = [] } }: ProtocolInfo,
): Config {
  const durations = configFields.flatMap((field) =>
    field.kind === 'number' && field.name.endsWith('Ms') && !localDurations.includes(field.name)
      ? [field]
      : [],
  )
  const shortestMs = Math.min(
    ...durations.filter(({ name }) => timeouts.includes(name)).map((field) => field.default),
  )
  const factor = Math.max(1, Math.ceil(timeoutMsFor(oneWayMs) / shortestMs))
  return Object.fromEntries(durations.map((field) => [field.name, factor * field.default]))
}

/**
 * Adds the settings that the latencies call for to the user's. A derived value is left out if it would break a rule of the
 * protocol together with them, such as a heartbeat above the user's election timeout.
 */
export function configWithSiteDefaults(
  experiment: Placement & Pick<Experiment, 'config' | 'nodes'>,
  info: ProtocolInfo,
): Config {
  const { config, nodes } = experiment
  const derived = { ...siteConfigDefaults(experiment, info, config), ...config }
  if (Object.keys(derived).length === Object.keys(config).length) return config
  const isValid = (candidate: Config): boolean =>
    info.configProblem(completeConfig(info.configFields, candidate), nodes) === null
  return isValid(derived) || !isValid(config) ? derived : config
}

/** Adapts the timeouts to a change of the latencies. A timeout follows if it had the default of the earlier latencies. */
export function withSiteDefaultsUpdated(
  experiment: Experiment,
  earlier: Placement,
  info: ProtocolInfo,
): Experiment {
  if (longestOneWayMs(experiment) === longestOneWayMs(earlier)) return experiment
  const earlierDefaults = siteConfigDefaults(earlier, info, experiment.config)
  const config = Object.fromEntries(
    Object.entries(experiment.config).filter(([name, value]) => earlierDefaults[name] !== value),
  )
  const { workload } = experiment
  const { timeoutMs, giveUpMs } = siteClientTimeouts(earlier)
  const hasDefaultTimeouts = workload.policy.timeoutMs === timeoutMs && workload.policy.giveUpMs === giveUpMs
  return {
    ...experiment,
    config: configWithSiteDefaults({ ...experiment, config }, info),
    workload: hasDefaultTimeouts
      ? { ...workload, policy: { ...workload.policy, ...siteClientTimeouts(experiment) } }
      : workload,
  }
}
