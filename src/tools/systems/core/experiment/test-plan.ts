/** Plans `test --system`: its workloads, the episodes of each round, and what a pass needs. */
import { prng, type Prng } from '../../../../core/base/prng.ts'
import { promisedChecks, systemChecks } from '../../../../core/check/run/check-names.ts'
import type { Measures } from '../../../../core/measure/measures.ts'
import { isFreshnessCheck } from '../../../../core/model/results/check-table.ts'
import type { WorkloadId } from '../../../../core/model/operation.ts'
import { systemNemeses, type SystemNemesis } from '../../../../core/model/external/system-nemesis.ts'
import {
  episodeNames,
  type EpisodeName,
  type SystemRound,
} from '../../../../core/model/external/system-round.ts'
import type { SystemManifest } from '../../../../core/protocol/_external/system-manifest.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { episodes, type Episode } from './episodes.ts'

export interface TestRequest {
  readonly system: SystemManifest
  readonly nodes: number
  readonly seed: number
  /** The adapter's; null if it does not say. */
  readonly failoverMs: number | null
  readonly failoverAction: string | null
  /** The nemeses that do not work on this machine. */
  readonly unavailable: readonly SystemNemesis[]
  readonly seconds?: number | undefined
  readonly nemeses?: readonly SystemNemesis[] | undefined
  readonly workload?: WorkloadId | undefined
}

export interface TestWorkload {
  readonly kind: WorkloadId
  readonly checks: readonly string[]
}

export interface TestPlan {
  readonly seed: number
  readonly seconds: number
  /** Without a time from the user, each workload gets its basic episodes however long they take. */
  readonly isTimeGiven: boolean
  readonly workloads: readonly TestWorkload[]
  readonly episodes: readonly EpisodeName[]
  /** It ends every round, and is not among `episodes`. */
  readonly closingEpisode: EpisodeName | null
  /** A pass needs a complete episode with each of these. */
  readonly requiredNemeses: readonly SystemNemesis[]
  /** Nothing tells how long a fault must last to provoke a failover. */
  readonly isFailoverUnknown: boolean
}

export interface PlayedRound {
  readonly workload: WorkloadId
  readonly episodes?: Measures['episodes']
  readonly silentNodes?: Measures['silentNodes']
}

export interface PlannedRound {
  readonly workload: TestWorkload
  readonly seed: number
  readonly round: SystemRound
}

const defaultSeconds = 90
/** The first workload is the one that shows every lost write, and losses need the rarer episodes. */
const firstWorkloadWeight = 1.5
/** A round is bounded, since sets grow and each of their reads is recorded whole. */
const roundEpisodes = 40
const roundSecondsMax = 600
/** Another cluster is not worth starting for less. */
const extraRoundSecondsMin = 10

export function planTest(request: TestRequest): TestPlan {
  const { system, nodes, seed, failoverMs, seconds, nemeses } = request
  // A system may assume that disks keep their data, so a wipe must be asked for.
  const wanted = nemeses ?? systemNemeses.filter((nemesis) => nemesis !== 'wipe')
  const needsLinks = (nemesis: SystemNemesis): boolean => ['partition', 'one-way', 'delay'].includes(nemesis)
  const isUsable = (nemesis: SystemNemesis): boolean =>
    wanted.includes(nemesis) &&
    !request.unavailable.includes(nemesis) &&
    (!needsLinks(nemesis) || (nodes > 1 && system.network !== 'none'))
  const hasLeader = system.hasRoles && nodes > 1
  const traits = {
    leader: hasLeader,
    election: hasLeader && nodes > 2 && failoverMs !== 0,
    'no-leader': !hasLeader,
    'failover-action': hasLeader && request.failoverAction !== null,
  }
  const fits = (episode: Episode): boolean =>
    episode.nemeses.every(isUsable) && (episode.needs === undefined || traits[episode.needs])
  const fitting = episodeNames.filter((name) => fits(episodes[name]))
  const closingEpisode = fitting.find((name) => episodes[name].group === 'closing') ?? null
  const names = fitting.filter((name) => name !== closingEpisode)
  const basics = names.filter((name) => episodes[name].group === 'basic')
  return {
    seed,
    seconds: seconds ?? defaultSeconds,
    isTimeGiven: seconds !== undefined,
    workloads: chooseWorkloads(system, request.workload),
    episodes: names,
    closingEpisode,
    requiredNemeses: nemeses ?? [...new Set(basics.flatMap((name) => episodes[name].nemeses))],
    isFailoverUnknown: !system.hasRoles && nodes > 1 && failoverMs === null,
  }
}

/**
 * A set shows every lost write, a register stale reads, and transactions their isolation. If the adapter declares its
 * promises, a register or transactions are used only if one applies to them.
 */
function chooseWorkloads({ workloads, promises }: SystemManifest, chosen?: WorkloadId): TestWorkload[] {
  const useful = workloads.filter((kind) => unpromisedCheck(kind, promises) === null)
  // Lists show whatever registers show of transactions.
  const kinds = useful.filter((kind) => kind !== 'rw-register' || !useful.includes('list-append'))
  const ordered = kinds.toSorted((a, b) => Number(b === 'set') - Number(a === 'set'))
  return (chosen === undefined ? (ordered.length > 0 ? ordered : workloads.slice(0, 1)) : [chosen]).map(
    (kind) => {
      const checks = promisedChecks(kind, promises)
      // The set check counts the lost writes.
      const countsLosses = kind === 'set' && checks.includes('linearizable')
      return { kind, checks: countsLosses ? [...new Set(['set', ...checks])] : checks }
    },
  )
}

/**
 * The workload's usual check, if it demands more than that no write is lost and none of the declared promises applies to
 * the workload. A correct system may violate it.
 */
export function unpromisedCheck(kind: WorkloadId, promises: SystemManifest['promises']): string | null {
  const checks = systemChecks(kind)
  const isPromised = promises === null || checks.some((check) => promises.includes(check))
  return !isPromised && isFreshnessCheck(checks[0]!) ? checks[0]! : null
}

/** The workloads take turns. Returns null when the test is over. */
export function nextRound(
  plan: TestPlan,
  played: readonly PlayedRound[],
  elapsedSeconds: number,
): PlannedRound | null {
  const index = played.length
  const leftSeconds = plan.seconds - elapsedSeconds
  const isFirstTurn = index < plan.workloads.length
  // If only a workload is missing for a pass, it gets one episode even after the time.
  const isDue = isFirstTurn
    ? index === 0 || !plan.isTimeGiven || leftSeconds > 0 || missingNemeses(plan, played).length === 0
    : leftSeconds >= extraRoundSecondsMin
  if (!isDue) return null
  const workload = plan.workloads[index % plan.workloads.length]!
  const seed = plan.seed + index
  const { deck, basicCount } = deckOf(plan, workload, played, prng(seed, 'deck'))
  const weight = index === 0 ? firstWorkloadWeight : 1
  const share = weight / (weight + Math.max(0, plan.workloads.length - index - 1))
  return {
    workload,
    seed,
    round: {
      episodes: deck,
      seconds: Math.min(roundSecondsMax, Math.max(0, leftSeconds * share)),
      episodesMin: isFirstTurn && !plan.isTimeGiven ? Math.max(1, basicCount) : 1,
      ...(plan.closingEpisode !== null && { closingEpisode: plan.closingEpisode }),
    },
  }
}

/** Every episode once, the basic and the untried ones first, and then shuffled decks. */
function deckOf(
  plan: TestPlan,
  { kind, checks }: TestWorkload,
  played: readonly PlayedRound[],
  random: Prng,
): { deck: EpisodeName[]; basicCount: number } {
  const tried = completeEpisodes(played.filter(({ workload }) => workload === kind))
  const missing = missingNemeses(plan, played)
  const groupOf = (name: EpisodeName): Episode['group'] | 'rest' => {
    const { group, nemeses } = episodes[name]
    if (group === 'staleness') return checks.some(isFreshnessCheck) ? 'basic' : 'rest'
    // A power loss is slow, and one workload shows what it loses.
    return nemeses.includes('power') && !missing.includes('power') ? 'shuffled' : group
  }
  const inGroup = (group: ReturnType<typeof groupOf>): EpisodeName[] =>
    plan.episodes.filter((name) => groupOf(name) === group)
  const ordered = [
    ...inGroup('basic'),
    ...inGroup('early'),
    ...random.shuffle(inGroup('shuffled')),
    ...inGroup('rest'),
  ]
  // The simplest episode of each nemesis that a pass still needs.
  const needed = missing.flatMap(
    (nemesis) => ordered.find((name) => episodes[name].nemeses.includes(nemesis)) ?? [],
  )
  const rank = (name: EpisodeName): number => (needed.includes(name) ? 0 : tried.includes(name) ? 2 : 1)
  const deck = ordered.toSorted((a, b) => rank(a) - rank(b))
  while (deck.length > 0 && deck.length < roundEpisodes) deck.push(...random.shuffle(plan.episodes))
  return { deck, basicCount: new Set([...needed, ...inGroup('basic')]).size }
}

/** The reason why rounds that all passed are no pass of the test, or null. */
export function testGap(plan: TestPlan, played: readonly PlayedRound[]): CatalogueText | null {
  const missing = [
    ...missingNemeses(plan, played),
    ...plan.workloads
      .map(({ kind }) => kind)
      .filter((kind) => !played.some(({ workload }) => workload === kind)),
  ]
  if (missing.length > 0)
    return textFor('episode.gap.tooShort', { seconds: plan.seconds, missing: missing.join(', ') })
  if (plan.closingEpisode !== null && !completeEpisodes(played).includes(plan.closingEpisode))
    return textFor('episode.gap.notClosed')
  const silent = [...new Set(played.flatMap(({ silentNodes = [] }) => silentNodes))]
  if (silent.length > 0) return textFor('episode.gap.silent', { nodes: silent.join(', ') })
  return plan.isFailoverUnknown ? textFor('episode.gap.noRole') : null
}

export function completeEpisodes(played: readonly Pick<PlayedRound, 'episodes'>[]): string[] {
  return played
    .flatMap((round) => round.episodes ?? [])
    .flatMap(({ name, isComplete }) => (isComplete ? name : []))
}

function missingNemeses(plan: TestPlan, played: readonly PlayedRound[]): SystemNemesis[] {
  const complete = completeEpisodes(played)
  const used = plan.episodes
    .filter((name) => complete.includes(name))
    .flatMap((name) => episodes[name].nemeses)
  return plan.requiredNemeses.filter((nemesis) => !used.includes(nemesis))
}
