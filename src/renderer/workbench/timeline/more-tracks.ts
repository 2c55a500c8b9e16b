/** The optional tracks of the timeline. */

export const moreTracks = ['throughput', 'latency', 'table'] as const
