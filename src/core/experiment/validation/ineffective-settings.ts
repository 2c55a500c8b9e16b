/** Warns about settings that have no effect. */
import { detectorDefaults, type DetectorKind, type DetectorSettings } from '../../detect/settings.ts'
import { phrase, type Sentence } from '../../model/sentence.ts'
import { supervisorDefaults } from '../../recovery/supervisor.ts'
import { workloadDefaults } from '../../workload/workload.ts'
import type { Experiment } from '../experiment.ts'

/** Settings that nothing reads while the setting `cause` has its present value. */
interface Unused {
  readonly paths: readonly string[]
  readonly cause: string
}

const defaults = { workload: workloadDefaults, detector: detectorDefaults, supervisor: supervisorDefaults }

/** These describe what happens anyway: one key, no compare-and-set. */
const truisms: { readonly [path: string]: number } = { 'workload.keys': 1, 'workload.mix.cas': 0 }

const detectorFields: { readonly [kind in DetectorKind]: readonly (keyof DetectorSettings)[] } = {
  heartbeat: ['timeoutMs', 'growMs'],
  phi: ['threshold', 'tail', 'windowSize', 'deviationMinMs', 'pauseMs'],
  swim: ['probeTimeoutMs', 'helpers', 'suspicionFactor', 'gossipFactor', 'probeOrder'],
}

/**
 * Warnings for settings that have no effect on the run. A saved experiment lists every default, so a setting counts only if it differs
 * from its default or is among the `typed` paths. `varied` are the axes of a campaign: no warning rests on one of them.
 */
export function ineffectiveSettings(
  experiment: Experiment,
  typed: readonly string[] = [],
  varied: readonly string[] = [],
): Sentence[] {
  const isChosen = (path: string): boolean =>
    typed.includes(path) ||
    ![valueAt(defaults, path), truisms[path], undefined].includes(valueAt(experiment, path))
  const unused = unusedSettings(experiment)
    .filter(({ cause }) => !varied.includes(cause))
    .flatMap(({ paths, cause }) =>
      paths
        .filter(isChosen)
        .map(
          (path) =>
            phrase`${path}: has no effect when ${cause} is ${JSON.stringify(valueAt(experiment, cause))}`,
        ),
    )
  return varied.includes('durationSeconds') ? unused : [...unused, ...lateFaults(experiment, varied)]
}

function unusedSettings({ workload, detector, supervisor }: Experiment): Unused[] {
  const { kind, policy } = workload
  const hasKeys = !['register', 'bank', 'decree', 'members'].includes(kind)
  const ignoresMix = kind === 'decree' || (kind === 'members' && workload.mix.write > 0)
  const group = (prefix: string, cause: string, fields: readonly (string | false)[]): Unused => ({
    paths: fields.flatMap((field) => (field === false ? [] : `${prefix}.${field}`)),
    cause: `${prefix}.${cause}`,
  })
  const backOff = policy.backOff.kind
  return [
    group('workload', 'kind', [
      !hasKeys && 'keys',
      kind !== 'bank' && 'accounts',
      ignoresMix && 'mix.read',
      ignoresMix && 'mix.write',
      kind !== 'register' && kind !== 'kv' && 'mix.cas',
    ]),
    group('workload.policy.backOff', 'kind', [
      backOff === 'none' && 'baseMs',
      backOff === 'none' && 'jitter',
      backOff !== 'exponential' && 'maxMs',
    ]),
    group(
      'detector',
      'kind',
      Object.entries(detectorFields).flatMap(([one, fields]) =>
        one === detector?.kind || !detector ? [] : fields,
      ),
    ),
    group(
      'supervisor',
      'restart',
      supervisor?.restart === 'never'
        ? Object.keys(supervisorDefaults).filter((field) => field !== 'restart')
        : [],
    ),
  ]
}

/** One warning for all of them: shortening a run may cut off hundreds. */
function lateFaults({ faults, durationSeconds }: Experiment, varied: readonly string[]): Sentence[] {
  const late = faults.flatMap(({ atMs }, index) =>
    atMs > durationSeconds * 1000 && !varied.includes(`faults[${index}].atMs`) ? index : [],
  )
  if (late.length === 0) return []
  const place = `faults[${late[0]!}]`
  return [
    late.length === 1
      ? phrase`${place}: has no effect, because it starts after the run ends at ${durationSeconds} s`
      : phrase`${place} and ${late.length - 1} more have no effect, because they start after the run ends at ${durationSeconds} s`,
  ]
}

function valueAt(root: unknown, path: string): unknown {
  return path
    .split('.')
    .reduce((value, key) => (value as { [key: string]: unknown } | null | undefined)?.[key], root)
}
