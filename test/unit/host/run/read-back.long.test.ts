import { describe, expect, test } from 'vitest'
import { textbookCluster } from '../../../../src/core/experiment/sandbox.ts'
import { protocols } from '../../../../src/core/protocol/registry.ts'
import { isSoak } from '../../../soak.ts'
import { answerOf, cutsOf, destroyAll, finishedRun, killedRun, wipeAll } from '../ended-run.ts'

const clusters = protocols.flatMap(({ id, workloads }) =>
  (isSoak ? workloads : [textbookCluster(id).workload.kind]).map((kind) => [id, kind] as const),
)

describe.each(clusters)('%s with the workload %s', (protocol, kind) => {
  test('never says Yes if it is killed after a wipe, until it has the answer of Finish', async () => {
    const run = await finishedRun(protocol, [wipeAll], { kind })
    const cuts = cutsOf(run)
    for (const count of new Set([cuts[0]!, cuts[cuts.length >> 1]!, cuts.at(-1)!]))
      expect(answerOf(killedRun(run, count).record)).toMatch(/^(No|Unknown)\b/)
    const [finished, killed] = [answerOf(run), answerOf(killedRun(run, run.events.length).record)]
    expect(killed.startsWith('Yes')).toBe(finished.startsWith('Yes'))
  })

  test.skipIf(kind === 'members')(
    'says Yes if it is healthy, and not if every node is destroyed',
    async () => {
      expect(answerOf(await finishedRun(protocol, [], { kind }))).not.toMatch(/^Unknown/)
      expect(answerOf(await finishedRun(protocol, [destroyAll], { kind }))).toMatch(/^(No|Unknown)\b/)
    },
  )
})
