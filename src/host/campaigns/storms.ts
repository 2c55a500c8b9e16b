/** Runs storms (random fault schedules) and searches for injected bugs on worker threads. */
import { suggestKey } from '../../contract/guard/nearest-key.ts'
import { UserError } from '../../contract/user-error.ts'
import { detect, detectionMarkdown, type Detection } from '../../core/campaign/detection.ts'
import {
  formatStormFailure,
  runStorm,
  stormNamePrefix,
  stormStrategy,
  type StormFinding,
} from '../../core/campaign/storm-run.ts'
import { stormSetup, type StormSetup } from '../../core/campaign/storm.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { WorkloadId } from '../../core/model/operation.ts'
import { languages, type Language } from '../../core/text/language.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import type { Mutant, Protocol, StormHint } from '../../core/protocol/contract.ts'
import { protocols } from '../../core/protocol/registry.ts'
import { withStormLanes } from './storm-lanes.ts'
import type { PoolProgressOptions } from './worker-pool.ts'

/** Seeds that were noted without a generator keep their schedules. */
const defaultGenerator = 2

interface ProtocolSelection extends PoolProgressOptions {
  /** The protocol ids. An empty list selects all protocols. */
  readonly protocols: readonly string[]
}

export interface StormCampaign extends ProtocolSelection {
  readonly language?: Language | undefined
  readonly from: number
  readonly seeds: number
  /** The workload. By default each schedule picks a random non-transactional workload. */
  readonly workload?: WorkloadId | undefined
  /** Also injects disk faults. */
  readonly disks?: boolean | undefined
  /**
   * The version of the schedule generator. Defaults to 2 or, with a mutant, to the version that the detection
   * table uses for that mutant.
   */
  readonly generator?: StormHint['generator']
  /** Implies generator 3. By default each seed chooses. */
  readonly strategy?: StormHint['strategy']
}

interface StormTotals {
  readonly protocol: string
  storms: number
  /** The number of successful operations. A schedule without any would prove nothing. */
  succeeded: number
  /** A line for each schedule with a finding: the violation, and the command that reproduces it. */
  readonly findings: string[]
  readonly generator: number
  /** The number of schedules in which the cluster was required to serve requests. */
  serviceRequired: number
  /** Every verdict that was neither a pass nor a violation. */
  readonly unknown: (StormFinding & { readonly seed: number })[]
}

/** Runs the correct protocols under random fault schedules on all cores. One result per protocol, in registry order. */
export function stormCampaign(campaign: StormCampaign): Promise<StormTotals[]> {
  const { workload, from, seeds, language, progress } = campaign
  const generator = chosenGenerator(campaign) ?? defaultGenerator
  const selected = supportingWorkload(resolveProtocols(campaign.protocols), workload)
  const work = { mutant: null, hint: { ...hintOf(campaign), generator }, language }
  const range = { firstSeed: from, lastSeed: () => from + seeds - 1, keepGoing: true }
  return withStormLanes(campaign, async (outcomesOf) => {
    const results: StormTotals[] = []
    for (const { id: protocol } of selected) {
      const totals: StormTotals = {
        protocol,
        storms: 0,
        succeeded: 0,
        findings: [],
        generator,
        serviceRequired: 0,
        unknown: [],
      }
      for await (const outcome of outcomesOf({ protocol, ...work, ...range })) {
        totals.storms++
        totals.succeeded += outcome.operations.ok
        if (outcome.failure !== null) totals.findings.push(outcome.failure)
        if (outcome.isServiceRequired) totals.serviceRequired++
        totals.unknown.push(
          ...outcome.unknown.map((verdict) => ({ seed: outcome.experiment.seed, ...verdict })),
        )
        progress?.(results.length * seeds + totals.storms, selected.length * seeds)
      }
      results.push(totals)
    }
    return results
  })
}

/**
 * Runs every injected bug under random fault schedules until a check detects it, and the same schedules without it. The
 * default generator is the bug's own. Rows are in registry order.
 */
export function detectionCampaign(
  options: ProtocolSelection & Pick<StormCampaign, 'generator'> & { readonly seedsMax: number },
): Promise<Detection[]> {
  const { generator, seedsMax, progress } = options
  const bugs = resolveProtocols(options.protocols).flatMap((protocol) =>
    protocol.mutants.map((mutant) => ({ protocol, mutant })),
  )
  const range = { firstSeed: 1, lastSeed: () => seedsMax, keepGoing: true }
  return withStormLanes(options, async (outcomesOf) => {
    const rows: Detection[] = []
    for (const { protocol, mutant } of bugs) {
      const hint = { ...mutant.storm, ...(generator !== undefined && { generator }) }
      const outcomes = outcomesOf({
        protocol: protocol.id,
        mutant: mutant.name,
        hint,
        hasControl: true,
        ...range,
      })
      rows.push(await detect(protocol, mutant, outcomes))
      progress?.(rows.length, bugs.length)
    }
    return rows
  })
}

/** The names of the injected bugs of each built-in protocol, by its id. */
export function builtInMutants(): Map<string, string[]> {
  return new Map(protocols.map(({ id, mutants }) => [id, mutants.map(({ name }) => name)]))
}

/** Formats the rows as a Markdown document. */
export const detectionTable = detectionMarkdown

/** Whether the text is a previously written detection table, which may be overwritten. */
export function isDetectionTable(text: string): boolean {
  return languages.some((language) =>
    text.startsWith(detectionMarkdown([], 0, undefined, language).split('\n')[0]!),
  )
}

/** The settings, faults and results of one random fault schedule. */
export interface StormReplay {
  readonly protocol: string
  readonly seed: number
  readonly mutant: string | null
  readonly nodes: number
  readonly config: Experiment['config']
  readonly workload: Experiment['workload']
  readonly faults: Experiment['faults']
  readonly operations: { readonly [outcome: string]: number }
  readonly fingerprint: string
  readonly findings: readonly string[]
  readonly generator: number
  readonly strategy: string
  readonly unknown: readonly StormFinding[]
}

/** Builds the random fault schedule of a protocol and seed. Throws a `UserError` for an unknown name. */
export function resolveStorm(
  id: string,
  seed: number,
  mutantName: string | null,
  options: Pick<StormCampaign, 'workload' | 'disks' | 'generator' | 'strategy'> = {},
): StormSetup {
  const [protocol] = supportingWorkload(resolveProtocols([id]), options.workload)
  const mutant = mutantName === null ? null : findMutant(protocol!, mutantName)
  const generator =
    chosenGenerator(options) ?? (mutant === null ? defaultGenerator : (mutant.storm?.generator ?? 1))
  return stormSetup(protocol!, seed, mutant?.name ?? null, {
    ...mutant?.storm,
    ...hintOf(options),
    generator,
  })
}

export function replayStorm(
  setup: StormSetup,
  language: Language = 'en',
): { readonly replay: StormReplay; readonly experiment: Experiment } {
  const { findings, unknown, operations, fingerprint, experiment } = runStorm(setup, language)
  const { protocol, seed, mutant, hint } = setup
  const { nodes, config, workload, faults } = experiment
  const replay = {
    protocol: protocol.id,
    seed,
    mutant,
    nodes,
    config,
    workload,
    faults,
    operations,
    fingerprint,
    findings: findings.map((finding) => formatStormFailure(setup, finding, language)),
    generator: hint?.generator ?? 1,
    strategy: stormStrategy(setup),
    unknown,
  }
  return { replay, experiment }
}

/** The schedule as the text of an experiment file. */
export function stormFileText(experiment: Experiment): string {
  return `${JSON.stringify(experiment, null, 2)}\n`
}

/** Whether the text is a previously saved schedule, which may be overwritten. */
export function isStormExperiment(text: string): boolean {
  return text.includes(`\n  "name": "${stormNamePrefix} `)
}

function chosenGenerator({
  generator,
  strategy,
  disks,
}: Pick<StormCampaign, 'generator' | 'strategy' | 'disks'>): StormHint['generator'] {
  if (strategy === undefined) return generator
  if (generator !== undefined && generator < 3)
    throw new UserError(problemAt('--strategy', textFor('source.strategyNeedsGenerator')))
  if (disks === true && strategy !== 'random-faults')
    throw new UserError(problemAt('--strategy', textFor('campaigns.disksNeedRandomFaults')))
  return generator ?? 3
}

function hintOf({
  workload,
  disks,
  strategy,
}: Pick<StormCampaign, 'workload' | 'disks' | 'strategy'>): StormHint {
  return {
    ...(strategy !== undefined && { strategy }),
    ...(workload !== undefined && { workload }),
    ...(disks === true && { disks }),
  }
}

/** The protocols that support the workload. */
function supportingWorkload(
  selected: readonly Protocol[],
  workload: WorkloadId | undefined,
): readonly Protocol[] {
  const supporting = selected.filter(
    ({ workloads }) => workload === undefined || workloads.includes(workload),
  )
  if (supporting.length > 0) return supporting
  const available = [...new Set(selected.flatMap(({ workloads }) => workloads))].join(', ')
  throw new UserError(
    problemAt('workload', textFor('campaigns.unsupportedWorkload', { workload: workload!, available })),
  )
}

function findMutant(protocol: Protocol, name: string): Mutant {
  const found = protocol.mutants.find((mutant) => mutant.name === name.toLowerCase())
  if (found !== undefined) return found
  const names = protocol.mutants.map((mutant) => mutant.name)
  throw new UserError(
    problemAt(
      'mutant',
      textFor('campaigns.unknownNameInProtocol', {
        name,
        protocol: protocol.id,
        hint: suggestKey(name, names),
      }),
    ),
  )
}

function resolveProtocols(names: readonly string[]): readonly Protocol[] {
  const ids = names.map((id) => id.toLowerCase())
  const available = protocols.map(({ id }) => id)
  const unknownId = ids.find((id) => !available.includes(id))
  if (unknownId !== undefined)
    throw new UserError(
      problemAt(
        'protocol',
        textFor('cli.unknownName', { name: unknownId, hint: suggestKey(unknownId, available) }),
      ),
    )
  return ids.length === 0 ? protocols : protocols.filter(({ id }) => ids.includes(id))
}
