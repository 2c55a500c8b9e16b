import { drivers } from '#drivers'
import { Refusal } from '../../contract/refusal.ts'
import type { DriverKind, Experiment } from '../../core/experiment/experiment.ts'
import type { Authenticator } from '../../core/model/authenticator.ts'
import { nodeIds, type NodeId } from '../../core/model/identity.ts'
import { phrase } from '../../core/model/sentence.ts'
import { cardOf } from '../../core/protocol/card-of.ts'
import type { DriverEntry } from '../../drivers/driver.ts'

/** Every way to carry out an experiment that this edition of the lab has. */
export const driverKinds = Object.keys(drivers) as DriverKind[]

export function driverOf(kind: DriverKind): DriverEntry {
  const driver = drivers[kind]
  if (driver === undefined)
    throw new Refusal(phrase`Live runs need threads and disk access, which the web edition does not have.`)
  return driver
}

/** What the nodes of a run signed with: whoever steps it again needs the same. Only systems that count on traitors sign. */
export function signaturesOf(experiment: Experiment): (node: NodeId) => Authenticator {
  const { driver, nodes, seed } = experiment
  const known = drivers[driver]
  if (known === undefined && cardOf(experiment).family === 'byzantine')
    throw new Refusal(phrase`This live run has signed messages, which the web edition cannot replay.`)
  return (known ?? driverOf('simulated')).signatures(nodeIds(nodes), seed)
}
