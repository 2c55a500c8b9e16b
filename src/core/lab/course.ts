/** The built-in labs by subject, in the order in which to take them. The map has room for four labs in a row. */
export const course = [
  { subject: 'introduction', labs: ['several-machines'] },
  { subject: 'failures', labs: ['kinds-of-failure', 'dead-or-slow', 'tuning-the-detector', 'no-answer'] },
  { subject: 'consistency', labs: ['happens-before', 'broadcast-order', 'linearizability', 'write-skew'] },
  { subject: 'consensus', labs: ['whose-value', 'two-proposers', 'byzantine-replicas'] },
  { subject: 'raft', labs: ['leader-dies', 'how-long-to-wait', 'minority-cut-off', 'fourth-node'] },
  { subject: 'raft-log', labs: ['catching-up', 'three-of-five-disks', 'new-disk', 'whose-clock'] },
  { subject: 'commitment', labs: ['bank-without-coordinator', 'one-phase-more', 'replicated-coordinator'] },
  { subject: 'replication', labs: ['acknowledged', 'replication-lag', 'r-plus-w', 'last-writer-wins'] },
  { subject: 'recovery', labs: ['automatic-restart', 'redundancy'] },
  { subject: 'partitioning', labs: ['one-machine-more', 'one-shard-down'] },
  { subject: 'operation', labs: ['holding-the-lock', 'impatient-clients', 'post-mortem', 'nines'] },
  { subject: 'programming', labs: ['write-a-counter', 'write-abd', 'write-raft'] },
  { subject: 'examination', labs: ['find-the-planted-bug', 'design-a-store'] },
] as const satisfies readonly { readonly subject: string; readonly labs: readonly string[] }[]

/** The puzzle that Home offers. It is the same for everybody. */
export const homePuzzle = { lab: 'no-answer', step: 'pay-twice' } as const
