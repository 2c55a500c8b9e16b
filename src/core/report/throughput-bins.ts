import type { Measures } from '../measure/measures.ts'

/** Consecutive windows of a series, `first` included and `end` not, and their mean rate. */
export interface ThroughputBin {
  readonly first: number
  readonly end: number
  readonly perSecond: number
}

/** With fewer operations in a bin, a single operation more or less would make the line a sawtooth. */
const operationsPerBin = 12
/** A shorter outage is averaged like any other pause between requests. */
const outageWindowsMin = 3
const binSizes = [1, 2, 5, 10, 20, 50]

/**
 * Throughput in bins that are wide enough for the request rate. Bins also end where a fault or an outage starts or ends, so
 * that averaging does not smear a drop over the time around it. The area under the line is unchanged.
 */
export function throughputBins({ series, outages }: Pick<Measures, 'series' | 'outages'>): ThroughputBin[] {
  const { throughput, windowUs, bands } = series
  const perWindow = (meanOf(throughput) * windowUs) / 1_000_000
  const size = binSizes.find((binSize) => binSize * perWindow >= operationsPerBin) ?? binSizes.at(-1)!
  const firstAnswer = Math.max(
    0,
    throughput.findIndex((rate) => rate > 0),
  )
  const boundaries = new Set([0, firstAnswer, throughput.length])
  for (const { fromUs, untilUs, isOpen } of outages) {
    const [first, end] = [Math.ceil(fromUs / windowUs), isOpen ? Infinity : Math.floor(untilUs / windowUs)]
    if (end - first >= outageWindowsMin) boundaries.add(first).add(end)
  }
  for (const atUs of bands.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])) {
    const boundary = Math.round(atUs / windowUs)
    // A very narrow bin would be noisy again.
    if ([...boundaries].every((other) => Math.abs(other - boundary) >= size / 2)) boundaries.add(boundary)
  }
  const edges = [...boundaries].filter((boundary) => boundary <= throughput.length).sort((a, b) => a - b)
  const bins: ThroughputBin[] = []
  let first = 0
  for (const edge of edges)
    while (first < edge) {
      const end = edge - first < size * 1.5 ? edge : first + size
      bins.push({ first, end, perSecond: meanOf(throughput.slice(first, end)) })
      first = end
    }
  return bins
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length)
}
