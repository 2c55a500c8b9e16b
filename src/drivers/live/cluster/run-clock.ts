/** The one monotonic clock of a run: every thread reads the same one, so that their time stamps can be compared. */
export interface RunClock {
  /** Microseconds since the run's start, with a fraction. Never falls, in whichever thread. */
  nowUs(): number
}

/** `startNs` is the moment of the run's start on `process.hrtime`. */
export function runClock(startNs: bigint, halt: Halt = new Halt()): RunClock {
  return { nowUs: () => halt.runTime(() => Number(process.hrtime.bigint() - startNs) / 1000) }
}

/**
 * Stops a whole run and lets it go on: its clock stands still in every thread at once, and whoever asks waits. What is on its
 * way stays there.
 *
 * Invariant: the phase rises by one at each change; the times may be read only while it is even, 0 modulo 4 while the run
 * goes on and 2 while it is halted, and count only if it is still the same afterwards.
 */
export class Halt {
  readonly buffer: SharedArrayBuffer
  readonly #phase: Int32Array
  /** How long the run stood still before, and where its clock stands now, in microseconds. */
  readonly #times: Float64Array

  constructor(buffer = new SharedArrayBuffer(24)) {
    this.buffer = buffer
    this.#phase = new Int32Array(buffer, 0, 1)
    this.#times = new Float64Array(buffer, 8, 2)
  }

  get isOn(): boolean {
    return Atomics.load(this.#phase, 0) % 4 !== 0
  }

  /** The run's time, of a clock that goes on all the while. */
  runTime(realUs: () => number): number {
    for (;;) {
      const phase = Atomics.load(this.#phase, 0)
      const nowUs = phase % 4 === 0 ? realUs() - this.#times[0]! : this.#times[1]!
      if (phase % 2 === 0 && Atomics.load(this.#phase, 0) === phase) return nowUs
    }
  }

  /** By the control thread only, like `end`. */
  begin(realUs: () => number): void {
    if (this.isOn) return
    Atomics.add(this.#phase, 0, 1)
    this.#times[1] = realUs() - this.#times[0]!
    Atomics.add(this.#phase, 0, 1)
  }

  end(realUs: () => number): void {
    if (!this.isOn) return
    Atomics.add(this.#phase, 0, 1)
    this.#times[0] = realUs() - this.#times[1]!
    Atomics.add(this.#phase, 0, 1)
    Atomics.notify(this.#phase, 0)
  }

  /** Blocks the calling thread, really, until the run goes on. */
  wait(): void {
    for (let phase = Atomics.load(this.#phase, 0); phase % 4 !== 0; phase = Atomics.load(this.#phase, 0))
      Atomics.wait(this.#phase, 0, phase)
  }
}
