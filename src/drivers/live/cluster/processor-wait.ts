import { readFileSync } from 'node:fs'

/**
 * A node that waits this long for a processor may be suspected although nothing is wrong with it: half of 150 ms, the
 * shortest time-out after which the lab's systems, as they come, take a silent node for dead. Turns at a processor of a
 * machine that is merely in use are much shorter.
 */
export const starvedFromUs = 75_000

const beatMs = 25

/** A thread's times so far, in microseconds. */
export interface ThreadTimes {
  readonly nowUs: number
  /** Ready to run, without a processor, as the system counts it; null where it does not tell. */
  readonly queuedUs: number | null
  /** From the beginning of turns to their end, whatever they did: computed, wrote to the disk, stood still by order. */
  readonly inTurnsUs: number
}

/**
 * How long a thread has waited for a processor since the beat before. Where the system does not tell, it is how much the
 * beat came too late, without the turns in between: never more than the truth, for what was waited in a turn is not seen.
 */
export function processorWaitUs(before: ThreadTimes, now: ThreadTimes): number {
  if (before.queuedUs !== null && now.queuedUs !== null) return now.queuedUs - before.queuedUs
  const lateUs = now.nowUs - before.nowUs - beatMs * 1000
  return Math.max(0, lateUs - (now.inTurnsUs - before.inTurnsUs))
}

/** Tells, for as long as the thread lives, of every wait for a processor that was long enough to matter. */
export function watchProcessor(inTurnsUs: () => number, starved: (waitedUs: number) => void): void {
  const look = (): ThreadTimes => ({
    nowUs: performance.now() * 1000,
    queuedUs: queuedUs(),
    inTurnsUs: inTurnsUs(),
  })
  let before = look()
  setInterval(() => {
    const now = look()
    const waitedUs = processorWaitUs(before, now)
    before = now
    if (waitedUs >= starvedFromUs) starved(Math.round(waitedUs))
  }, beatMs)
}

/** Linux counts it for every thread: nanoseconds on a processor, nanoseconds waiting for one, and turns. */
function queuedUs(): number | null {
  if (process.platform !== 'linux') return null
  try {
    const [, waitedNs, turns] = readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ').map(Number)
    // A kernel that does not count says nothing but noughts.
    return waitedNs === undefined || !turns ? null : waitedNs / 1000
  } catch {
    return null
  }
}
