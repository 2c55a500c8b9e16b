/** If only the leaders of a real system serve, the clients of the other nodes send nothing while some node leads. */
import type { NodeId } from '../identity.ts'

export function idlesClients(experiment: {
  readonly system?: { readonly serves: string } | undefined
  readonly workload: { readonly targeting: string }
}): boolean {
  return experiment.system?.serves === 'leaders' && experiment.workload.targeting === 'home'
}

/** Such a client waits for nothing, even if its last request failed. */
export function isIdleAt(home: NodeId, leaders: readonly NodeId[]): boolean {
  return leaders.length > 0 && !leaders.includes(home)
}
