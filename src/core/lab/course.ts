/** The labs of the app in the order in which to take them, a subject a week. */
export const course = [
  { subject: 'failures', labs: ['dead-or-slow', 'no-answer'] },
  { subject: 'commitment', labs: ['bank-without-coordinator', 'one-phase-more'] },
  { subject: 'paxos', labs: ['two-proposers'] },
  {
    subject: 'raft',
    labs: ['leader-dies', 'minority-cut-off', 'fourth-node', 'three-of-five-disks', 'new-disk'],
  },
  { subject: 'replication', labs: ['acknowledged'] },
  { subject: 'consistency', labs: ['r-plus-w'] },
  { subject: 'partitioning', labs: ['one-machine-more'] },
  { subject: 'locks', labs: ['holding-the-lock'] },
  { subject: 'operation', labs: ['impatient-clients'] },
  { subject: 'examination', labs: ['find-the-planted-bug'] },
] as const satisfies readonly { readonly subject: string; readonly labs: readonly string[] }[]
