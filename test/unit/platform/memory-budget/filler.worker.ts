/** A thread that fills its heap quickly. */
import { startThread, thisThread } from '../../../../src/platform/node/threads.ts'
import { createCaller, serveCalls } from '../../../../src/platform/worker-call.ts'

const kept: number[][] = []

function fill(sizeMb: number): number {
  while (kept.length < sizeMb) kept.push(new Array<number>(2 ** 17).fill(0.5))
  return kept.length
}

const calls = {
  fill,
  /** Does not return to the event loop until the gate is opened. */
  fillAndBlock(sizeMb: number, gate: Int32Array, result: number): number {
    fill(sizeMb)
    Atomics.wait(gate, 0, 0)
    return result
  },
  fillChild: (sizeMb: number): Promise<number> =>
    createCaller<{ fill: typeof fill }>(startThread('filler', import.meta.url)).call('fill', sizeMb),
  growOneArray(sizeMb: number): void {
    const array: number[] = []
    while (array.length < sizeMb * 2 ** 17) array.push(0.5)
    kept.push(array)
  },
}
export type FillerCalls = typeof calls
serveCalls(thisThread().port, calls)
