import type { Launch } from '../../../contract/launch.ts'
import { required } from '../../../core/base/assert.ts'
import { AdapterSystem } from './adapter/adapter-system.ts'
import { LocalCluster } from './etcd/local-cluster.ts'
import { RemoteCluster } from './etcd/remote-cluster.ts'
import type { ExternalSystem, SystemContext } from './external-system.ts'
import { MaelstromSystem } from './maelstrom/maelstrom-system.ts'

type Factory<L extends Launch> = (launch: L, context: SystemContext) => ExternalSystem

const systems: { readonly [L in Launch as L['system']]?: Factory<L> } = {
  etcd: ({ cluster }, context) =>
    cluster === undefined ? new LocalCluster(context) : new RemoteCluster(cluster, context),
  module: (launch, context) => new AdapterSystem(launch, context),
  maelstrom: (launch, context) => new MaelstromSystem(launch, context),
}

/** Creates the system that a launch names. Nothing is started yet. */
export function createSystem(launch: Launch, context: SystemContext): ExternalSystem {
  const create = required(systems[launch.system], `There is no system ${launch.system}.`) as Factory<Launch>
  return create(launch, context)
}
