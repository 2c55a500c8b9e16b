/** The experiment of `run --system`, and its warnings. */
import type { ModuleLaunch } from '../../../contract/launch.ts'
import { UserError } from '../../../contract/user-error.ts'
import {
  systemNemesisSchedule,
  nemesisSeconds,
  type SystemNemesis,
} from '../../../core/model/external/system-nemesis.ts'
import type { WorkloadId } from '../../../core/model/operation.ts'
import { systemNoteOf } from '../../../core/model/external/system-note.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { overrideOf } from '../../../host/experiments/setting-text.ts'
import { runnableExperiment } from '../../../host/experiments/experiment-text.ts'
import { checkCanInject, checkCanLosePower, withSystem } from '../host/system-experiment.ts'
import {
  readExperimentFields,
  withOverrides,
  type Experiment,
  type ExperimentOverrides,
} from '../../../cli/run/experiment-source.ts'
import type { TraceEvent } from '../../../cli/run/run-command.ts'

export interface SystemOptions {
  readonly system?: string | undefined
  readonly workload?: WorkloadId | undefined
  readonly nemesis?: readonly SystemNemesis[] | undefined
}

export async function systemRun(
  path: string,
  command: SystemOptions & ExperimentOverrides & { readonly source?: string | undefined },
  signal?: AbortSignal,
): Promise<{ readonly experiment: Experiment; readonly launch: ModuleLaunch }> {
  const { source, workload, nemesis = [], set = [] } = command
  const fields: Parameters<typeof withSystem>[1] | null =
    source === undefined ? {} : readExperimentFields(source)
  if (fields === null) throw new UserError(textFor('adapter.needsExperimentFile', { source: source! }))
  // The manifest and the defaults depend on these settings, so they are applied first.
  const config = { ...fields.config }
  let { nodes, workload: clients } = fields
  const otherSettings = set.filter((text) => {
    const { path: name, value } = overrideOf(text)
    if (name === 'nodes' && Number.isInteger(value) && Number(value) > 0) nodes = Number(value)
    if (name === 'workload.policy.timeoutMs' && typeof value === 'number' && value > 0)
      clients = { ...clients, policy: { ...clients?.policy, timeoutMs: value } }
    if (!name.startsWith('config.') || typeof value === 'object') return true
    config[name.slice('config.'.length)] = value
    return false
  })
  const { file, launch } = await withSystem(
    path,
    {
      ...(nemesis.length > 0 && { durationSeconds: nemesisSeconds(nemesis) }),
      ...fields,
      config,
      ...(nodes !== undefined && { nodes }),
      workload: { ...clients, ...(workload !== undefined && { kind: workload }) },
    },
    signal,
  )
  const experiment = await withOverrides(source ?? '', file, { ...command, set: otherSettings })
  if (nemesis.length === 0) return { experiment, launch }
  const added = systemNemesisSchedule(nemesis, experiment.durationSeconds, file.system.hasRoles)
  checkCanInject(added, file.system)
  await checkCanLosePower(added)
  const onLinks = added.find(({ kind }) => kind === 'partition' || kind === 'delay')
  if (onLinks !== undefined && experiment.nodes === 1)
    throw new UserError(textFor('adapter.nemesisNeedsLinks'))
  return {
    experiment: runnableExperiment({ ...experiment, faults: [...experiment.faults, ...added] }),
    launch,
  }
}

/** A problem that does not end the run, and that a violation would hide. It may end with lines of a log. */
export function systemWarning(event: TraceEvent): CatalogueText | null {
  if (event.kind !== 'noted') return null
  const note = systemNoteOf(event.note)
  if (note?.kind === 'nodeProblem') return note.text
  if (note?.kind === 'died')
    return note.log === ''
      ? note.reason
      : textFor('process.withLastLines', { problem: note.reason, lines: note.log })
  if (note?.kind === 'powerFailed')
    return textFor('power.note.failed', { node: event.node, reason: note.reason })
  if (note?.kind !== 'action' || note.error === null) return null
  return textFor('system.note.actionFailed', { node: event.node, name: note.name, error: note.error })
}
