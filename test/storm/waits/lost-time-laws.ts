/** The laws of lost time. Each returns its breaches. */
import { prng } from '../../../src/core/base/prng.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { systemModelOf } from '../../../src/core/experiment/system-model-of.ts'
import { requestParts } from '../../../src/core/measure/account/lost-parts.ts'
import { CurrentCluster } from '../../../src/core/measure/disruption/current-cluster.ts'
import { Connectivity } from '../../../src/core/measure/disruption/impairment.ts'
import type { ChainStep } from '../../../src/core/model/results/wait-chain.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { Replayer } from '../../../src/core/replay/replayer.ts'
import { chainReason } from '../../../src/core/replay/waits/wait-reason.ts'
import { WaitTracer } from '../../../src/core/replay/waits/wait-tracer.ts'
import { renderCsv } from '../../../src/core/report/csv.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { signaturesOf } from '../../../src/host/run/driver-of.ts'
import { profileWaits } from '../../../src/host/run/run-waits.ts'
import { isMissed, lengthUs, ObservedRun } from '../statements/observed-run.ts'

export async function profiled(experiment: Experiment) {
  const trace: TraceEvent[] = []
  const checked = checkExperiment(experiment, {
    fingerprinted: false,
    onEvent: (event) => void trace.push(event),
  })
  const measures = { ...checked.measures, ...(await profileWaits({ ...checked, experiment }, trace)) }
  const run = new ObservedRun(
    experiment,
    [...renderCsv(historyOf(trace))].join(''),
    trace,
    measures.deadlineMs,
  )
  return { ...checked, experiment, measures, run, parts: requestParts(measures) }
}

export type Profiled = Awaited<ReturnType<typeof profiled>>

/** The stored samples, with nothing filled in, add up to the late requests' time. A refusal counts up to the deadline. */
export function sumBreaches({ run, measures: { lostTime }, parts }: Profiled): string[] {
  const late = run.requestsAtEnd.filter(isMissed)
  const lengthsUs = late.map(({ fromUs, untilUs }) => Math.min(untilUs, run.endUs) - fromUs)
  const totalUs = sum(lengthsUs.map((us) => Math.max(us, run.deadlineUs)))
  const sampled = lostTime?.requests.map(({ fromUs, parts: own }) => own.at(-1)!.untilUs - fromUs) ?? []
  const sums = {
    sampled: sum([
      ...sampled.map((us) => Math.max(us, run.deadlineUs)),
      ...(lostTime?.sums.map(({ clientUs }) => clientUs) ?? []),
    ]),
    shown: sum(parts.map(({ clientUs }) => clientUs)),
  }
  return Object.entries(sums).flatMap(([name, us]) =>
    Math.abs(us - totalUs) <= totalUs / 1000 ? [] : `${name}: ${us} of ${totalUs}`,
  )
}

/**
 * A request is `unreachable` while the faults leave too few of the nodes that it needs or cut its client off, and never while they stop no node
 * and cut no link. For a protocol that needs one majority, the faults decide every moment.
 */
export function unreachableBreaches({ run, experiment, parts }: Profiled): string[] {
  const { needs } = systemModelOf(experiment, protocolInfoOf(experiment))
  const changesMembers =
    run.faults.some(({ faultKind }) => /member|learner/.test(faultKind)) || experiment.deeds !== undefined
  if (changesMembers || experiment.mutant !== null) return []
  const needsMajority = ['raft', 'multi-paxos'].includes(experiment.protocol)
  return parts.flatMap(({ miss, reason, ...part }) => {
    if (miss === undefined) return []
    const { operation } = run
      .events('invoked')
      .find(({ client, timeUs }) => client === miss.client && timeUs === miss.fromUs)!
    return (lengthUs(part) > 2 ? run.samplesOf(part) : []).flatMap((atUs) => {
      const running = run.nodes.filter((node) => !run.isStopped(node, atUs))
      const peerCounts = running.map(
        (node) => running.filter((peer) => run.areLinked(node, peer, atUs)).length,
      )
      const lacksNodes = needsMajority
        ? peerCounts.every((count) => 2 * count <= run.nodes.length)
        : needs!(operation, []).some(
            ({ members, count }) => members.filter((node) => running.includes(node)).length < count,
          )
      const isWhole = peerCounts.filter((count) => count === run.nodes.length).length === run.nodes.length
      const isCutOff = running.some((node) => !run.areLinked(miss.client, node, atUs))
      const mayBeUnreachable = needsMajority
        ? lacksNodes || isCutOff
        : lacksNodes ||
          !isWhole ||
          run.activeFaults(atUs).some(({ faultKind }) => /byzantine|partition/.test(faultKind))
      const holds = reason === 'unreachable' ? mayBeUnreachable : !lacksNodes
      return holds ? [] : `${miss.client} is ${reason} at ${atUs}`
    })
  })
}

/** These waits list every member of a replicated group, of which they need a majority. */
const groupWaits = /^(consensus-lock\.(lock|release|session)|sharded-commit\.votes)$/
const momentCount = 12

/** At some moments, one source that a request's waits can do without is crashed. Also returns how often that was tried. */
export function spareCrashBreaches({ run, experiment }: Profiled): { breaches: string[]; tried: number } {
  const model = systemModelOf(experiment, protocolInfoOf(experiment))
  const replayer = new Replayer({
    ...runSetup(experiment),
    driver: 'simulated',
    authenticator: signaturesOf(experiment),
  })
  const newTracer = () => new WaitTracer(run.deadlineUs, replayer, new CurrentCluster(model, run.deadlineUs))
  const random = prng(experiment.seed, 'spare')
  const tracer = newTracer()
  const result = { breaches: [] as string[], tried: 0 }
  const canSpare = (
    node: string,
    { kind, count, sources, awaitsResend }: ChainStep,
    atUs: number,
  ): boolean => {
    const others = sources.filter((source) => source.node !== node)
    if (others.length === sources.length) return true
    const isWhole =
      run.activeFaults(atUs).every(({ fromUs }) => fromUs === 0) &&
      run.nodes.every((one) => !run.isStopped(one, atUs))
    // A group cannot do without its leader, until it has elected another.
    const hasLed = run
      .events('sent')
      .some(
        ({ from, timeUs, message }) =>
          from === node && timeUs <= atUs && message.type.endsWith('AppendEntries'),
      )
    // A message that an earlier fault has dropped is no obstacle, and yet its source cannot be counted on.
    const wasCalm = run.faults.every(({ untilUs }) => untilUs > atUs || untilUs < atUs - 2e6)
    if (count === null)
      return (
        groupWaits.test(kind) &&
        !hasLed &&
        isWhole &&
        wasCalm &&
        others.length >= 2 &&
        others.every(({ obstacle }) => !obstacle)
      )
    return (
      !awaitsResend &&
      wasCalm &&
      count.has + others.filter(({ obstacle }) => obstacle === null).length >= count.needs
    )
  }
  for (const [i, event] of run.trace.entries()) {
    if (event.timeUs >= run.endUs || result.tried === momentCount) break
    replayer.observe(event)
    tracer.observe(event)
    const open = [...tracer.requests.values()].filter(({ failure }) => failure === null)
    if (open.length === 0 || !random.chance((20 * momentCount) / run.trace.length)) continue
    const traced = random.pick(open)
    const chain = tracer.chainOf(traced, event.timeUs) ?? []
    const spare = (chain[0]?.sources ?? [])
      .map(({ node }) => node)
      .find(
        (node) =>
          tracer.isWorking(node) &&
          chain.every((step) => step.node !== node && canSpare(node, step, event.timeUs)),
      )
    if (spare === undefined) continue
    result.tried++
    const other = newTracer()
    for (const earlier of run.trace.slice(0, i + 1)) other.observe(earlier)
    other.observe({ ...event, kind: 'crashed', node: spare, incarnation: 0, lost: [] })
    const period = { sinceUs: traced.sinceUs, nowUs: event.timeUs }
    const [before, after] = [tracer, other].map((one) =>
      chainReason(one.nodeChainOf(chain[0]!.node, traced.request, period)!, new Connectivity([])),
    )
    if (before !== after)
      result.breaches.push(
        `${chain.map(({ kind }) => kind).join()} at ${event.timeUs}: ${before}, and ${after} without ${spare}`,
      )
  }
  return result
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
