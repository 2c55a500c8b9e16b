/** The limits of an adapter's declarations. */
export const systemWorkloads = ['register', 'set', 'list-append', 'rw-register'] as const
export const systemNodesMax = 15
