/** Collects the failure detectors' opinions of a node. */
import type { NodeFrame } from '../../../../contract/session.ts'
import type { Suspicion } from '../../../../core/model/display/node-view.ts'

/** A suspecting node and its level of suspicion. */
export interface NodeSuspicion extends Omit<Suspicion, 'node'> {
  readonly by: string
}

/** The running nodes that suspect this one or have declared it dead. */
export function suspicionsOf(id: string, frames: readonly NodeFrame[]): NodeSuspicion[] {
  return frames.flatMap(({ node, up, view }) =>
    !up || node === id
      ? []
      : (view?.suspects ?? [])
          .filter((suspicion) => suspicion.node === id)
          .map(({ level, state }) => ({ by: node, level, state })),
  )
}

/** A tooltip such as `n1 2.0, n3 dead`. */
export function formatSuspicions(suspicions: readonly NodeSuspicion[], deadLabel: string): string {
  return suspicions
    .map(({ by, level, state }) => `${by} ${state === 'dead' ? deadLabel : level.toFixed(1)}`)
    .join(', ')
}
