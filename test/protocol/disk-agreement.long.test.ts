/** On disk against the nodes' own views and the trace, for every protocol under random faults. */
import { expect, test } from 'vitest'
import { prng } from '../../src/core/base/prng.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import { textbookCluster } from '../../src/core/experiment/sandbox.ts'
import type { DiskCell, Subject } from '../../src/core/model/display/disk-table.ts'
import type { NodeView } from '../../src/core/model/display/node-view.ts'
import type { Fault } from '../../src/core/model/fault.ts'
import { imageSource } from '../../src/core/protocol/_parts/on-disk/image-source.ts'
import { readDisks } from '../../src/core/protocol/_parts/on-disk/read-disks.ts'
import type { ProtocolInfo } from '../../src/core/protocol/contract.ts'
import { protocolInfos } from '../../src/core/protocol/protocol-infos.ts'
import { protocolOf } from '../../src/core/protocol/protocol-of.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import { txidText } from '../../src/core/text/argument-types.ts'
import { formatText } from '../../src/core/text/format.ts'
import { isSoak } from '../soak.ts'
import { diskQuery } from './disk-samples.ts'

/** One file's part of a column. `hasCommitted`: the trace shows that the node has committed this transaction. */
interface Place {
  readonly info: ProtocolInfo
  readonly subject: Subject | null
  readonly cells: readonly DiskCell[]
  readonly view: NodeView | null
  readonly hasCommitted: boolean
}

const wordsOf = ({ text, note }: DiskCell): string =>
  [text, note ?? []]
    .flat()
    .map((part) => formatText(part, 'en'))
    .join('/')
const rowOf = ({ view, subject }: Place) =>
  view?.log.findLast(({ index }) => String(index) === txidText(String(subject)))
const factOf = ({ view }: Place, name: string) =>
  view?.facts.find(({ label }) => label.endsWith(`.${name}`))?.value

/** Each is undefined where it does not apply. */
const properties: Record<string, (place: Place) => boolean | undefined> = {
  'an entry holds the request that its node has there'(place) {
    const [ours, theirs] = [place.cells[0]?.request, rowOf(place)?.request]
    return ours && theirs && ours.client === theirs.client && ours.seq === theirs.seq
  },
  'what the node has decided is not shown as open'(place) {
    const { info, view, cells } = place
    // A backup applies records before they are committed. A key can have a later version, or a hint.
    if (info.log?.holds === 'keys' || (info.id === 'primary-backup' && !view?.leads)) return undefined
    const row = rowOf(place)
    return row && (row.status === 'tentative' || cells.every(({ mark }) => mark !== 'open'))
  },
  'a committed transaction is never a dash or an abort'({ hasCommitted, cells, view }) {
    if (!hasCommitted) return undefined
    return cells.some((cell) => view === null || /^(commit|erased|snapshot)/.test(wordsOf(cell)))
  },
  'an aborted transaction is not green': (place) =>
    rowOf(place)?.epoch === 'ABORTED' ? place.cells.every(({ mark }) => mark !== 'done') : undefined,
  'an account is shown as locked only if the node locks it'(place) {
    const locked = place.cells.filter(({ row, mark }) => row.table === 'accounts' && mark === 'open')
    const locks = factOf(place, 'locks')
    return locks === undefined ? undefined : locked.every(({ row }) => locks.includes(`${row.key}:`))
  },
  'a lease is shown as held only while its server says so'(place) {
    const [held, cell] = [factOf(place, 'held'), place.cells.find(({ row }) => row.table === 'leases')]
    return held && cell ? wordsOf(cell).startsWith('held') === (held !== '–') : undefined
  },
  'a value is the one in the node’s store'({ cells: [cell], view, subject, info }) {
    const stored = view?.store[info.id === 'publish-subscribe' ? 't1' : (subject ?? cell?.row.key ?? '')]
    if (cell === undefined || stored === undefined || cell.mark === 'open' || cell.proposer) return undefined
    const shown = formatText(cell.text, 'en').replace('…', '')
    return shown
      .split(' | ')
      .every((value) => /siblings|\?/.test(value) || JSON.stringify(stored).includes(value))
  },
}

function randomFaults(seed: number, nodes: number): Fault[] {
  const random = prng(seed, 'faults')
  return [1_000, 2_500, 4_000, 5_500].map((fromMs, i): Fault => {
    const atMs = fromMs + random.integer(0, 400)
    const period = {
      target: `n${1 + ((seed + i) % nodes)}`,
      atMs,
      untilMs: atMs + random.integer(500, 1_500),
    }
    const kind = random.pick(['crash', 'crash', 'partition'] as const)
    return kind === 'crash' ? { kind, ...period } : { kind, shape: 'isolate', ...period }
  })
}

/** The contradictions that outlast a write's way to the disk, and the number of comparisons. */
function contradictionsOf(info: ProtocolInfo, seed: number) {
  const cluster = textbookCluster(info.id)
  const experiment = {
    ...cluster,
    seed,
    config: {
      ...cluster.config,
      ...(info.configFields.some(({ name }) => name === 'snapshotEvery') && { snapshotEvery: 20 }),
    },
    workload: { ...cluster.workload, clients: 3, ratePerSecond: 12 },
    faults: [...cluster.faults, ...randomFaults(seed, cluster.nodes)],
  }
  const commits = new Set<string>()
  const simulation = new Simulation(runSetup(experiment), (event) => {
    if (
      event.kind === 'noted' &&
      event.note.kind === 'decided' &&
      Reflect.get(event.note, 'decision') === 'commit'
    )
      commits.add(`${event.node} ${Reflect.get(event.note, 'txid')}`)
  })
  let comparisons = 0
  function contradictionsAt(timeUs: number): string[] {
    simulation.advance(timeUs)
    const nodes = simulation.view().map(({ node, view }) => ({ node, view, disk: simulation.diskOf(node) }))
    const { columns, files } = readDisks(
      imageSource(protocolOf(cluster), nodes, null),
      diskQuery({ width: 8 }),
    )
    return nodes.flatMap(({ node, view }, i) =>
      columns.flatMap(({ subject }, j) => {
        const cells = files[i]!.cells[j]!
        const isShownCommitted = files.some((file) => file.cells[j]!.some(({ mark }) => mark === 'done'))
        // A partition really splits three-phase commit, and then every record is shown as it is.
        const isSplit = info.id === 'three-phase-commit' && columns[0]!.isWrong === true
        const hasCommitted = isShownCommitted && !isSplit && commits.has(`${node} ${subject}`)
        return Object.entries(properties).flatMap(([name, property]) => {
          const holds = property({ info, subject, cells, view, hasCommitted })
          if (holds !== undefined) comparisons++
          return holds === false
            ? `${name}: seed ${seed}, ${node}, ${subject}, "${cells.map(wordsOf).join()}"`
            : []
        })
      }),
    )
  }
  const lasting = new Set<string>()
  for (let timeUs = 500_000; timeUs < 8_000_000; timeUs += 150_000) {
    const found = contradictionsAt(timeUs)
    if (found.length > 0)
      for (const one of contradictionsAt(timeUs + 15_000)) if (found.includes(one)) lasting.add(one)
  }
  return { lasting: [...lasting], comparisons }
}

test.each(protocolInfos.filter(({ log }) => log !== null))('no cell of $id contradicts its node', (info) => {
  const runs = Array.from({ length: isSoak ? 10 : 2 }, (_, i) => contradictionsOf(info, i + 1))
  expect(runs.flatMap(({ lasting }) => lasting)).toEqual([])
  expect(runs[0]!.comparisons).toBeGreaterThan(20)
})
