import { hasFailover } from '../measure/failovers.ts'
import type { Measures } from '../measure/measures.ts'
import { lockStallMs } from '../model/external/system-bounds.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { systemProtocol } from '../protocol/_external/system-manifest.ts'
import { longestWaitSeconds } from '../trace/processor-waits.ts'
import { allFaults } from './all-faults.ts'
import { reasonsOutsideModel } from './budget/outside-model.ts'
import { violatedConfigRule } from './validation/config-problem.ts'
import type { Experiment } from './experiment.ts'

/** A label that must be shown with a run, because its verdicts would be misread without it. */
export interface RunLabel {
  /**
   * `unsafe`: a setting violates the protocol's own rules. `beyond`: a fault outside the protocol's fault model
   * occurred. `busy`: nodes waited for a processor, so timeouts may have fired without a fault.
   * `untested`: the faults that a real system was not exposed to. `stopped`: the run ended before its time.
   * `slowed`: a live run's clock was slowed. `continued`: one part of the run was simulated, and another was live.
   * `recovered`: the recording was interrupted, and checked as far as it got. `missed`: moves of its script were left out.
   */
  readonly kind:
    | 'unsafe'
    | 'beyond'
    | 'busy'
    | 'untested'
    | 'stopped'
    | 'slowed'
    | 'continued'
    | 'recovered'
    | 'missed'
  readonly details: readonly CatalogueText[]
}

/** `faultKinds`: the kinds that were injected or are scheduled. `measures` is null before the run. */
export function runLabels(
  experiment: Experiment,
  protocol: ProtocolInfo,
  faultKinds: readonly string[],
  measures: Pick<
    Measures,
    'processorWaitMs' | 'slowestSpeed' | 'faults' | 'leaders' | 'episodes' | 'silentNodes'
  > | null = null,
): readonly RunLabel[] {
  const processorWaitMs = measures?.processorWaitMs ?? 0
  const speed = measures?.slowestSpeed ?? 1
  const slowed = textFor('label.slowedDetail', { factor: Number((1 / speed).toPrecision(3)) })
  const violation = experiment.unsafe === true ? violatedConfigRule(experiment, protocol) : null
  const faults = allFaults(experiment).filter(({ kind }) => faultKinds.includes(kind))
  const outsideModel = reasonsOutsideModel({ ...experiment, faults }, protocol)
  return [
    ...(violation === null ? [] : [{ kind: 'unsafe', details: [violation] } as const]),
    ...(outsideModel.length === 0 ? [] : [{ kind: 'beyond', details: outsideModel } as const]),
    ...(speed === 1 ? [] : [{ kind: 'slowed', details: [slowed] } as const]),
    ...(processorWaitMs === 0
      ? []
      : [
          {
            kind: 'busy',
            details: [
              textFor(protocol.external === undefined ? 'label.busyDetail' : 'external.busyDetail', {
                seconds: longestWaitSeconds(processorWaitMs),
              }),
            ],
          } as const,
        ]),
    ...(protocol.id === systemProtocol
      ? [
          {
            kind: 'untested',
            details: [
              withFailover(
                untestedText(experiment, faultKinds, measures ?? { faults: [] }),
                experiment,
                measures,
              ),
            ],
          } as const,
        ]
      : []),
  ]
}

/** A fault that ends before another node takes over has not tested what loses most writes. */
function withFailover(
  untested: CatalogueText,
  { nodes, system }: Experiment,
  measures: Parameters<typeof hasFailover>[0] | null,
): CatalogueText {
  if (nodes === 1 || measures === null || hasFailover(measures)) return untested
  const second = textFor(system?.hasRoles === false ? 'system.failover.unseen' : 'system.failover.untested')
  return textFor('system.gap.both', { first: untested, second })
}

/** The kinds of fault that test each ability. */
const testedBy = {
  crashes: ['crash', 'rolling-restart', 'power-loss'],
  pauses: ['pause'],
  partitions: ['partition', 'clog'],
}

function untestedText(
  { workload }: Experiment,
  faultKinds: readonly string[],
  { faults, silentNodes }: Pick<Measures, 'faults' | 'silentNodes'>,
): CatalogueText {
  const udpNodes = faults.find((fault) => fault.udpNodes !== undefined)?.udpNodes
  const dropped = faults.flatMap(({ effect }) => effect?.bytesDropped ?? [])
  return [
    ...(silentNodes === undefined
      ? []
      : [textFor('system.untested.silent', { nodes: silentNodes.join(', ') })]),
    ...(udpNodes === undefined ? [] : [textFor('system.untested.udp', { nodes: udpNodes.join(', ') })]),
    ...(workload.kind === 'lock'
      ? [textFor('lock.untested', { seconds: lockStallMs(workload.policy) / 1000 })]
      : []),
    ...Object.entries(testedBy)
      .filter(([, kinds]) => !kinds.some((kind) => faultKinds.includes(kind)))
      .map(([name]) => textFor(`system.untested.${name}`)),
    // A power loss drops only part of what was not synced, so it never proves fsync.
    dropped.length === 0
      ? textFor('power.untested')
      : textFor('power.untestedRest', { bytes: dropped.reduce((sum, bytes) => sum + bytes, 0) }),
  ].reduceRight((rest, first) => textFor('system.untested.and', { first, rest }), textFor('system.untested'))
}
