/** Connects the loop of `test --system` to a running cluster. */
import { UserError } from '../../../../contract/user-error.ts'
import { runEpisodes, type LoopEnd, type TestedCluster } from '../../core/experiment/episode-loop.ts'
import type { SystemRound } from '../../../../core/model/external/system-round.ts'
import type { AdapterNode, Cluster } from './adapter-node.ts'

/** The loop looks at the roles and the clock at least this often. */
const tickMs = 20

export class EpisodeDriver {
  #wake: (() => void) | null = null

  onWrite(): void {
    this.#wake?.()
  }

  /** Rejects with a `UserError` if something else ends the workload first. */
  run(
    { context, description }: Cluster,
    nodes: readonly AdapterNode[],
    round: SystemRound,
    clients: Pick<TestedCluster, 'awaitHealth' | 'hasStaleRead' | 'holdWrites'>,
  ): Promise<LoopEnd> {
    const { schedule, experiment } = context
    const { hasRoles, failoverMs, failoverAction, startTimeoutMs } = description
    const checkIsOpen = (): void => {
      if (!schedule.isOpen()) throw UserError.stopped()
    }
    const cluster: TestedCluster = {
      nowMs: () => context.nowMs(),
      nextChange: () => this.#nextChange().then(checkIsOpen),
      nodes: () =>
        nodes.map(({ id, problem, role, roleSinceMs, writeCount, actionEnd }) => ({
          node: id,
          isReady: problem === null,
          leadsSinceMs: role?.leads === true ? roleSinceMs : null,
          writes: writeCount,
          actionEnd,
        })),
      inject(action) {
        const fault = schedule.inject(action)
        if (fault === null) throw UserError.stopped()
        return fault
      },
      heal: (fault) => schedule.heal(fault),
      note(node, note) {
        checkIsOpen()
        context.note(node, note)
      },
      ...clients,
    }
    return runEpisodes(cluster, round, {
      seed: experiment.seed,
      hasRoles,
      failoverMs,
      failoverAction,
      limitMs: Math.max(startTimeoutMs, 2 * (failoverMs ?? 0)),
      timeoutMs: experiment.workload.policy.timeoutMs,
    })
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, tickMs)
      this.#wake = () => {
        clearTimeout(timer)
        resolve()
      }
    })
  }
}
