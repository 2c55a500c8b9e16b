/** The short runs of one seed: a fixed number of walks through the untimed model. */
import { prng, type Prng } from '../../base/prng.ts'
import type { Manifest } from '../../code/manifest.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { nodeIds } from '../../model/identity.ts'
import type { UntimedRun } from '../../untimed/play-script.ts'
import { declaredRules } from '../../untimed/script.ts'
import { untimedSetup, type UntimedSetup } from '../../untimed/untimed-setup.ts'
import { shortRun, type Scope } from './short-run.ts'

/** The sandbox is about thirty times slower, so it makes only the first runs of each seed. */
export const shortRunsPerSeed = { native: 9, sandbox: 3 } as const

export const shortRunsStrategy = 'short-runs'

/** The workloads whose operations are spread over keys, and that generator 4 gives only one. */
const keyedWorkloads: readonly string[] = ['kv', 'counter', 'set']

export interface ShortRunPlan {
  readonly count: number
  /**
   * Adds to the runs of generator 4, which stay the same: some end calmly, and a third as many again have two
   * keys.
   */
  readonly isExtended?: boolean
  /** The only cluster size. By default two thirds of the runs have the usual one, and the others take turns. */
  readonly nodes?: number
}

export function* shortRunsOf(base: Experiment, plan: ShortRunPlan): Generator<UntimedRun> {
  const { kind } = base.workload
  yield* runsWithKeys(base, kind === 'list-append' ? 2 : 1, plan, prng(base.seed, 'short runs'))
  if (plan.isExtended !== true || !keyedWorkloads.includes(kind)) return
  yield* runsWithKeys(base, 2, { ...plan, count: Math.ceil(plan.count / 3) }, prng(base.seed, 'two keys'))
}

function* runsWithKeys(
  base: Experiment,
  keys: number,
  plan: ShortRunPlan,
  random: Prng,
): Generator<UntimedRun> {
  const { manifest } = base.code!
  const endsCalmly = plan.isExtended === true && manifest.recoveryMs !== null
  const clusters = new Map<number, readonly [UntimedSetup, Scope]>()
  for (let index = 0; index < plan.count; index++) {
    const nodes = plan.nodes ?? sizeInTurn(manifest, base.seed, index)
    const [setup, scope] = clusters.get(nodes) ?? [
      untimedSetup({ ...base, nodes, workload: { ...base.workload, keys } }),
      scopeOf(manifest, nodes),
    ]
    clusters.set(nodes, [setup, scope])
    const calm = endsCalmly ? calmEndings[index % 3] : undefined
    yield shortRun(setup, calm === undefined ? scope : { ...scope, rules: { ...scope.rules, calm } }, random)
  }
}

const calmEndings = ['service', 'invariants', undefined] as const

function sizeInTurn({ nodes: [usual, ...others] }: Manifest, seed: number, index: number): number {
  if (index % 3 !== 2 || others.length === 0) return usual!
  return others[(seed + (index - 2) / 3) % others.length]!
}

function scopeOf(manifest: Manifest, nodes: number): Scope {
  const { faults, links, neverFail = [], downAtOnce = Infinity } = manifest
  const fallible = nodeIds(nodes).flatMap((node, index) => (neverFail.includes(node) ? [] : [index]))
  return {
    rules: declaredRules(manifest),
    leaps: faults.includes('clock'),
    hasFifoLinks: links === 'fifo',
    fallible: faults.includes('crash') ? fallible : [],
    downAtOnce,
  }
}
