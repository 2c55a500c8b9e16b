/** What the time axis shows when somebody asks for it. */
export const moreTracks = ['throughput', 'latency', 'table'] as const
