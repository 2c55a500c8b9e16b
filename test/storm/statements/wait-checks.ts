/** Tests the wait that "Why?" states: its request was late and waiting at its time, and each obstacle was there. */
import type { Measures } from '../../../src/core/measure/measures.ts'
import type { ResultText } from '../../../src/core/narrative/result/result-text.ts'
import { isMissed, type Expect, type ObservedRun } from './observed-run.ts'
import { isRounded } from './row-checks.ts'

const sharePattern = /^Requests that were not on time spent (\d+)\s% of their time in such waits\.$/
const tolerancePattern = /^(n\d.*) w(?:as|ere) Byzantine or out of reach then, .* only f = (\d+)\.$/

/** Returns the sentences that are not about the wait. */
export function checkWait(
  run: ObservedRun,
  { largestWait }: Measures,
  { why: { wait, rule } }: ResultText,
  sentences: readonly string[],
  expect: Expect,
): string[] {
  expect(wait !== null || rule !== 'wait', 'wait: missing')
  if (wait === null) return [...sentences]
  const { client, seq, atUs, sources, share } = wait
  const sinceUs = run.events('invoked').find((event) => event.client === client && event.op === seq)!.timeUs
  const request = run.requests.find((item) => item.client === client && item.fromUs === sinceUs)
  const isWaiting = request !== undefined && isMissed(request) && sinceUs <= atUs && atUs <= request.untilUs
  expect(isWaiting, 'wait: its request was not waiting then', wait)

  // The obstacle of a redirect lies between the client and the node that it names.
  const asker = largestWait!.chain.at(-1)!.node
  const isBetween = (node: string, { from, to }: { from: string; to: string }): boolean =>
    [asker, client].some((end) => (from === end && to === node) || (from === node && to === end))
  const hasFault = (node: string, kind: string): boolean =>
    run.activeFaults(atUs).some(({ faultKind, targets }) => faultKind === kind && targets.includes(node))
  const isStoppedBy = (node: string, kind: 'crashed' | 'paused'): boolean =>
    run.isStopped(node, atUs) && run.events(kind).some((event) => event.node === node && event.timeUs <= atUs)
  const holds: Record<string, (node: string) => boolean> = {
    // A node can crash and restart in one instant, and a request that fails between the two events finds it down.
    down: (node) =>
      isStoppedBy(node, 'crashed') ||
      run.events('crashed').some((event) => event.node === node && event.timeUs === atUs),
    paused: (node) => isStoppedBy(node, 'paused'),
    byzantine: (node) => hasFault(node, 'byzantine'),
    'slow-node': (node) => hasFault(node, 'slow-node'),
    partition: (node) =>
      run.activeFaults(atUs).some(({ faultKind }) => faultKind === 'partition') &&
      run.events('dropped').some((event) => isBetween(node, event) && event.reason === 'cut'),
    'message-loss'(node) {
      const question = run
        .events('sent')
        .findLast(({ from, to, timeUs }) => from === asker && to === node && timeUs <= atUs)
      const { text } = largestWait!.chain.at(-1)!
      const isOfItsTransaction = (id: number): boolean => {
        const { message } = run.events('sent').find((event) => event.id === id)!
        return 'txid' in message && JSON.stringify(text).includes(JSON.stringify(message.txid))
      }
      return run
        .events('dropped')
        .some(
          (event) =>
            isBetween(node, event) &&
            event.timeUs <= atUs &&
            (sinceUs <= event.timeUs || event.id === question?.id || isOfItsTransaction(event.id)),
        )
    },
    'slow-link'(node) {
      const endsUs = new Map(
        [...run.events('dropped'), ...run.events('delivered')].map(({ id, timeUs }) => [id, timeUs]),
      )
      return run.events('sent').some((event) => {
        const endUs = Math.min(atUs, endsUs.get(event.id) ?? Infinity)
        return isBetween(node, event) && endUs >= sinceUs && endUs - event.timeUs > run.deadlineUs / 4
      })
    },
    'slow-disk': (node) =>
      run
        .events('wrote')
        .some(
          (write) =>
            write.node === node &&
            write.timeUs <= atUs &&
            !run
              .events('synced')
              .some((sync) => sync.node === node && sync.upTo >= write.version && sync.timeUs <= atUs),
        ),
  }
  for (const { node, obstacle } of sources) expect(holds[obstacle]!(node), `wait: ${obstacle}`, wait)

  return sentences.filter((text) => {
    const time = text.startsWith(wait.text.slice(0, -1)) ? /\(at ([\d.]+)\ss\)\.$/.exec(text)?.[1] : undefined
    if (time !== undefined) expect(isRounded(time, 's', atUs), 'wait: its time', text)
    const percent = sharePattern.exec(text)?.[1]
    if (percent !== undefined)
      expect(Math.abs(Number(percent) - 100 * share!) <= 0.5, 'wait: its share', text)
    const [, list, tolerated] = tolerancePattern.exec(text) ?? []
    const faulty = list?.match(/n\d+/g)
    if (faulty) {
      const isFaulty = (node: string): boolean =>
        hasFault(node, 'byzantine') || sources.some((one) => one.node === node)
      const isBeyond =
        Number(tolerated) === Math.floor((run.nodes.length - 1) / 3) && faulty.length > Number(tolerated)
      expect(isBeyond && faulty.every(isFaulty), 'wait: the faulty nodes', text)
    }
    return time === undefined && percent === undefined && !faulty
  })
}
