import type { NodeView } from '../../model/display/node-view.ts'
import { textFor } from '../../text/catalogue-text.ts'
import {
  dataOf,
  nested,
  sessionOf,
  type LockNode,
  type ReplicaNode,
  type ResourceNode,
  type WorkerNode,
} from './state.ts'

type Facts = NodeView['facts']

const fact = (name: string, value: string | number): Facts[number] => ({
  label: `consensus-lock.fact.${name}`,
  value: String(value),
})

const defaultView = {
  leads: false,
  epoch: 0,
  epochText: null,
  leader: null,
  progress: { decided: 0, length: 0 },
  log: [],
  trouble: null,
} as const

/** A node's state for display. */
export function describe(node: LockNode): NodeView {
  if (node.kind === 'resource') return describeResource(node)
  return node.kind === 'worker' ? describeWorker(node) : describeReplica(node)
}

function describeResource({ register }: ResourceNode): NodeView {
  const highest = [...register.highest].map(([key, token]) => `${key} #${token}`).join(', ') || '–'
  return {
    ...defaultView,
    role: 'consensus-lock.role.resource',
    shape: 'learner',
    facts: [fact('highest', highest)],
    store: Object.fromEntries(register.values),
  }
}

function describeReplica(node: ReplicaNode): NodeView {
  const inner = nested.inner.describe(node.member.state)
  const { clockMs, lastToken, holders, sessions } = dataOf(node)
  const held = [...holders.values()].map(({ lock, session, token }) => `${lock}: ${session} #${token}`)
  const leads = node.leads !== null
  return {
    ...inner,
    role: `consensus-lock.role.${leads ? 'lockLeader' : 'lockReplica'}`,
    shape: leads ? 'leader' : inner.shape === 'leader' ? 'candidate' : inner.shape,
    leads,
    // A session's id begins with that of its worker.
    grantees: [...holders.values()].map(({ session }) => session.split('/')[0]!),
    facts: [
      fact('term', inner.epoch),
      fact('clock', clockMs),
      fact('lastToken', lastToken),
      fact('holders', held.join(', ') || '–'),
      fact('sessions', [...sessions.keys()].join(' ') || '–'),
    ],
    trouble: node.member.state.leader === null ? textFor('consensus-lock.trouble.leaderless') : null,
  }
}

function describeWorker(node: WorkerNode): NodeView {
  const pending = [...node.jobs].flatMap(([lock, jobs]) => {
    const first = jobs[0]?.section
    return first === undefined ? [] : [`${lock} ${first.stage} #${first.token} (+${jobs.length - 1})`]
  })
  return {
    ...defaultView,
    role: 'consensus-lock.role.worker',
    shape: 'follower',
    leader: node.leader,
    facts: [
      fact('session', sessionOf(node)),
      fact('lease', Math.round(node.leaseUntilUs / 1000)),
      fact('errands', pending.join(', ') || '–'),
    ],
    trouble: node.isOpen ? null : textFor('consensus-lock.trouble.noSession'),
    store: {},
    locks: [...node.jobs].flatMap(([name, [job]]) =>
      job === undefined || job.section.token === 0 || job.section.stage === 'releasing'
        ? []
        : [{ name, token: job.section.token, leaseUntilUs: node.leaseUntilUs }],
    ),
  }
}
