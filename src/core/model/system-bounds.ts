/** What an adapter may declare. */
export const systemWorkloads = ['register', 'set', 'list-append', 'rw-register'] as const
export const systemNodesMax = 15
