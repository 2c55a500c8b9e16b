import type { Halt, RunClock } from './run-clock.ts'

/** A real alarm may be early by so much. */
const earlyUs = 1_000
/** How often somebody looks whether a halted run goes on. */
const haltedMs = 20

export interface RunTiming {
  readonly clock: RunClock
  readonly halt: Halt
}

/** Everything that is planned by the run's own time, to be forgotten together. */
export class RunAlarms {
  readonly #timing: RunTiming
  readonly #callOffs = new Set<() => void>()

  constructor(timing: RunTiming) {
    this.#timing = timing
  }

  at(atUs: number, ring: () => void): void {
    const callOff = runAlarm(this.#timing, atUs, () => {
      this.#callOffs.delete(callOff)
      ring()
    })
    this.#callOffs.add(callOff)
  }

  callOff(): void {
    for (const callOff of this.#callOffs) callOff()
    this.#callOffs.clear()
  }
}

/** Calls back at a moment of the run's own time, which stands still while the run is halted; gives how to call it off. */
export function runAlarm({ clock, halt }: RunTiming, atUs: number, ring: () => void): () => void {
  let alarm: NodeJS.Timeout
  const arm = (): void => {
    const leftMs = Math.max(0, atUs - clock.nowUs()) / 1000
    alarm = setTimeout(onAlarm, halt.isOn ? Math.max(haltedMs, leftMs) : leftMs)
  }
  const onAlarm = (): void => {
    if (halt.isOn || atUs - clock.nowUs() > earlyUs) arm()
    else ring()
  }
  arm()
  return () => clearTimeout(alarm)
}
