import type { Port } from './worker-call.ts'

/** A thread, as whoever started it sees it. */
export interface Thread extends Port {
  /** It ended by an error of its own. */
  onFailure(heard: (error: Error) => void): void
  end(): Promise<void>
}

export interface ThreadOptions {
  /** What it finds as its `data`. */
  readonly data?: unknown
  /** Ports in the data: they are its own from then on. */
  readonly ports?: readonly Port[]
  /** Bound on its memory in MiB; beyond, it ends with `OutOfMemory`. */
  readonly memoryMb?: number
  /** Nobody needs it before it is asked something: where threads have to be loaded first, it begins then. */
  readonly waits?: true
}

export class OutOfMemory extends Error {}
