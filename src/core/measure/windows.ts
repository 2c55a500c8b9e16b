import { LatencyBins } from './latency-bins.ts'
import type { Series } from './measures.ts'

type LoadSeries = Pick<
  Series,
  'windowUs' | 'throughput' | 'latencyP50Ms' | 'latencyP95Ms' | 'latencyP99Ms' | 'latencyBins'
>

interface WindowFigures {
  readonly throughput: number
  readonly p50: number | null
  readonly p95: number | null
  readonly p99: number | null
}

/** Throughput and latency percentiles of the operations acknowledged in each window. */
export class Windows {
  readonly #windowUs: number
  readonly #closed: WindowFigures[] = []
  readonly #bins = new LatencyBins()
  #latenciesUs: number[] = []
  #count = 0

  constructor(windowUs: number) {
    this.#windowUs = windowUs
  }

  /** Closes every window that ends by `nowUs`. */
  advance(nowUs: number): void {
    while ((this.#closed.length + 1) * this.#windowUs <= nowUs) {
      this.#closed.push(this.#current(this.#windowUs))
      this.#latenciesUs = []
      this.#count = 0
    }
  }

  /** With null, the operation is only counted. */
  acknowledged(latencyUs: number | null): void {
    this.#count++
    if (latencyUs === null) return
    this.#latenciesUs.push(latencyUs)
    this.#bins.add(this.#closed.length, latencyUs)
  }

  faultsChanged(): void {
    this.#bins.endBin()
  }

  /**
   * Returns all closed windows, and the current window once a quarter of it has passed. A shorter window would only
   * show noise.
   */
  series(nowUs: number): LoadSeries {
    const elapsedUs = nowUs - this.#closed.length * this.#windowUs
    const windows =
      elapsedUs >= this.#windowUs / 4 ? [...this.#closed, this.#current(elapsedUs)] : this.#closed
    return {
      windowUs: this.#windowUs,
      throughput: windows.map(({ throughput }) => throughput),
      latencyP50Ms: windows.map(({ p50 }) => p50),
      latencyP95Ms: windows.map(({ p95 }) => p95),
      latencyP99Ms: windows.map(({ p99 }) => p99),
      latencyBins: this.#bins.bins(),
    }
  }

  #current(lengthUs: number): WindowFigures {
    const sorted = this.#latenciesUs.sort((a, b) => a - b)
    const percentile = (fraction: number): number | null =>
      sorted.length === 0 ? null : sorted[Math.ceil(fraction * sorted.length) - 1]! / 1000
    return {
      throughput: (this.#count * 1_000_000) / lengthUs,
      p50: percentile(0.5),
      p95: percentile(0.95),
      p99: percentile(0.99),
    }
  }
}
