/** Names injected faults within a sentence. */
import type { FaultReport } from '../measure/measures.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { injectionLabel } from '../trace/injection.ts'
import { nameList } from './name-list.ts'

/** The kinds of fault that have a noun of their own in the catalogue. */
const namedKinds = [
  'crash',
  'pause',
  'wipe',
  'partition',
  'loss',
  'delay',
  'slow-disk',
  'slow-node',
  'byzantine',
]
/** More nodes than this are only counted. */
const namedNodesMax = 3
const namedFaultsMax = 2

/** `the crash of n5`, with its time or its target if another fault has the same name. */
export function faultName(report: FaultReport, all: readonly FaultReport[]): CatalogueText {
  const plain = ({ kind, targets, ...rest }: FaultReport): CatalogueText => {
    const isOnNodes =
      targets.length > 0 && 'action' in rest && 'target' in rest.action && kind !== 'partition'
    const nodes =
      targets.length > namedNodesMax ? textFor('why.nodes', { count: targets.length }) : nameList(targets)
    if (isOnNodes && rest.action.kind === 'action')
      return textFor('why.fault.action', { name: rest.action.name, nodes })
    const isNamed = namedKinds.includes(kind) && (isOnNodes || ['partition', 'loss', 'delay'].includes(kind))
    return textFor(`why.fault.${isNamed ? kind : isOnNodes ? 'onNodes' : 'other'}`, {
      kind: `fault.kind.${kind}`,
      ...(isOnNodes && { nodes }),
    })
  }
  const name = plain(report)
  const namesakes = all.filter(
    (other) =>
      other !== report && other.kind === report.kind && JSON.stringify(plain(other)) === JSON.stringify(name),
  )
  if (namesakes.length === 0) return name
  const timeOf = ({ fromUs }: FaultReport): string => (fromUs / 1_000_000).toFixed(1)
  return namesakes.some((other) => timeOf(other) === timeOf(report))
    ? textFor('why.fault.with', { fault: name, target: injectionLabel(report.kind, report) })
    : textFor('why.fault.at', { fault: name, time: textFor('story.seconds', { value: timeOf(report) }) })
}

/** `the crash of n3 and the pause of n2`, or only their number. There is at least one. */
export function faultNames(reports: readonly FaultReport[], all: readonly FaultReport[]): CatalogueText {
  if (reports.length > namedFaultsMax) return textFor('terminal.faults', { count: reports.length })
  return reports
    .map((report) => faultName(report, all))
    .reduce((first, second) => textFor('story.list.last', { first, second }))
}
