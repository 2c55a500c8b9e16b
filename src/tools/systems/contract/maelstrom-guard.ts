/** Validates the settings of the app's dialog for Maelstrom tests. */
import {
  maelstromRanges as ranges,
  maelstromWorkloads,
  nemeses,
  topologies,
} from '../../../core/model/external/maelstrom-settings.ts'
import { choice, list, numberWithin, record, wholeNumber } from '../../../contract/guard/field.ts'

const within = (name: keyof typeof ranges) => numberWithin(ranges[name].min, ranges[name].max)

export const maelstromFormGuard = record({
  workload: choice(maelstromWorkloads),
  nodeCount: wholeNumber(ranges.nodeCount.min, ranges.nodeCount.max),
  rate: within('rate'),
  timeLimit: within('timeLimit'),
  latency: within('latency'),
  topology: choice(topologies),
  nemesis: list(choice(nemeses), nemeses.length),
  nemesisInterval: within('nemesisInterval'),
  recoveryTime: within('recoveryTime'),
})
