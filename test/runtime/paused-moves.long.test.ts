import { expect, test } from 'vitest'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { ContinuingHost } from './branch/continuing-host.ts'
import { frameWith } from './frame-with.ts'
import { movesOf } from '../manual-moves.ts'

usePooledThreads()

test('every move of a live pause can be undone before the run resumes, also after a crash', async () => {
  const lab = await ContinuingHost.start()
  const { api } = lab.host
  const { runId } = await api['session.start']({
    ...sandboxOf(textbookCluster('raft')),
    name: 'Pause',
    nodes: 3,
    deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 0 }],
  })
  await frameWith(lab.host, ({ nodes }) => nodes.some(({ view }) => view?.leads))
  await api['session.pause']()
  await frameWith(lab.host, ({ state }) => state.phase === 'paused')
  const crashed = frameWith(lab.host, ({ events }) => events.some(({ kind }) => kind === 'crashed'))
  await api['session.inject']({ kind: 'crash', target: 'n3', atMs: 0, untilMs: null })
  await crashed
  const recorded = frameWith(lab.host, ({ events }) => events.some(({ kind }) => kind === 'intervened'))
  await api['session.act']({
    kind: 'ask',
    client: 'c1',
    node: 'n1',
    once: true,
    operation: { f: 'read', key: 'x' },
  })
  await recorded
  // A node takes a command only when its clock runs.
  await api['session.act']({ kind: 'administer', node: 'n1', command: { kind: 'snapshot' } })
  await frameWith(lab.host, ({ state }) => state.experiment.deeds?.length === 3)

  const moves = await movesOf(api, runId)
  expect(moves.map(({ row }) => (row.kind === 'intervention' ? row.action : row).kind)).toEqual([
    'fault',
    'ask',
    'administer',
  ])
  const requestsAt = async ({ atUs, seq }) => {
    const { sample } = await api['runs.messages'](runId, {
      fromUs: atUs,
      untilUs: atUs,
      afterSeq: seq,
      node: null,
      countMax: 100,
    })
    return sample.filter(({ from }) => from === 'c1').length
  }
  expect([await requestsAt(moves[1]!.before), await requestsAt(moves[2]!.before)]).toEqual([0, 1])
  const { experiment } = await lab.continue(runId, moves[2]!.before)
  expect(experiment.deeds).toMatchObject([{ kind: 'traffic' }, { kind: 'ask' }])
})
