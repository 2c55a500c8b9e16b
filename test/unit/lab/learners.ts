import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import {
  crashAFollower,
  crashTheCoordinator,
  crashTheLeader,
  crashTwo,
  cutOffTheLeader,
  faultsOf,
  isolate,
  watch,
  type Hands,
} from './hands.ts'

/** How somebody does an experiment of a lab: with other settings, by hand, or by watching it to its end. */
export interface Try {
  readonly set?: (experiment: Experiment) => object
  readonly hands?: Hands
}

export interface Stray extends Try {
  readonly who: string
  /** What the lab tells them. */
  readonly told: RegExp
}

/** By lab and experiment: how to do it right, and how people get it wrong. */
export const learners: {
  readonly [lab: string]: {
    readonly [step: string]: { readonly right: Try; readonly strays: readonly Stray[] }
  }
} = {
  'dead-or-slow': {
    silences: {
      right: { hands: faultsOf(pause('n3', 2), crash('n5', 2)) },
      strays: [
        {
          who: 'pauses n3 for a moment only',
          hands: faultsOf(pause('n3', 0.3), crash('n5', 2)),
          told: /keep it paused for two/,
        },
        { who: 'crashes both', hands: faultsOf(crash('n3', 2), crash('n5', 2)), told: /yet: Pause/ },
      ],
    },
  },
  'no-answer': {
    forgetful: {
      right: {},
      strays: [
        { who: 'finishes while the links are quick', hands: watch(2), told: /slow for several seconds/ },
      ],
    },
    careful: {
      right: {},
      strays: [
        { who: 'takes the slow links away', set: () => ({ faults: [] }), told: /Leave the links slow/ },
      ],
    },
  },
  'bank-without-coordinator': {
    block: {
      right: { hands: crashTheCoordinator },
      strays: [
        { who: 'only watches', hands: watch(6), told: /yet: Crash/ },
        { who: 'crashes a participant instead', hands: crashAFollower, told: /but n\d was the leader/ },
      ],
    },
  },
  'one-phase-more': {
    crash: {
      right: {},
      strays: [{ who: 'finishes before the crash', hands: watch(3), told: /Leave the scheduled faults/ }],
    },
    cut: {
      right: { hands: isolate('n1', 8, 3) },
      strays: [
        { who: 'cuts off a participant', hands: isolate('n3', 2, 3), told: /Isolate n1, the coordinator/ },
        { who: 'heals the cut at once', hands: isolate('n1', 2, 0.2), told: /same outcome on all nodes/ },
      ],
    },
  },
  'two-proposers': {
    duel: {
      right: {},
      strays: [
        { who: 'finishes before the links are slow', hands: watch(0.9), told: /Leave the scheduled faults/ },
      ],
    },
    truce: {
      right: { set: ({ config }) => ({ config: { ...config, backOff: 'random' } }) },
      strays: [
        { who: 'changes nothing', told: /What should a proposer do after it is preempted/ },
        {
          who: 'lets one node propose only',
          set: ({ config }) => ({ config: { ...config, proposers: 1 } }),
          told: /config\.proposers is 1, but should be 2/,
        },
      ],
    },
  },
  'leader-dies': {
    crash: {
      right: { hands: crashTheLeader(5) },
      strays: [
        { who: 'only watches', hands: watch(6), told: /yet: Crash/ },
        { who: 'crashes a follower instead', hands: crashAFollower, told: /but n\d was the leader/ },
      ],
    },
  },
  'minority-cut-off': {
    cut: {
      right: { hands: cutOffTheLeader(1) },
      strays: [
        { who: 'only watches', hands: watch(6), told: /yet: Partition/ },
        {
          who: 'leaves the leader with the majority',
          hands: cutOffTheLeader(2),
          told: /but n\d was the leader/,
        },
        { who: 'crashes the leader instead', hands: crashTheLeader(3), told: /yet: Partition/ },
      ],
    },
  },
  'fourth-node': {
    four: {
      right: { hands: crashTwo },
      strays: [
        {
          who: 'crashes one after the other',
          hands: faultsOf(crash('n1', 2), crash('n2', 2)),
          told: /down at the same time: 1\. This step needs exactly 2/,
        },
      ],
    },
    five: {
      right: { hands: crashTwo },
      strays: [
        { who: 'crashes only one', hands: crashAFollower, told: /needs exactly 2/ },
        {
          who: 'crashes one node twice',
          hands: faultsOf(crash('n1', 0.2), crash('n1', 0.2)),
          told: /needs exactly 2/,
        },
      ],
    },
    halves: {
      right: { hands: cutOffTheLeader(1) },
      strays: [
        { who: 'cuts off one node', hands: cutOffTheLeader(0), told: /Each side must have two nodes/ },
      ],
    },
  },
  'three-of-five-disks': {
    counted: {
      right: {},
      strays: [{ who: 'finishes early', hands: watch(2), told: /let the run end by itself/ }],
    },
    right: {
      right: {},
      strays: [
        {
          who: 'plants the mistake again',
          set: () => ({ mutant: 'commits-old-term-entries' }),
          told: /mutant is commits-old-term-entries/,
        },
        {
          who: 'finishes before the overwrite',
          hands: watch(2.5),
          told: /Log truncations \(n4, from = 23\): 0/,
        },
      ],
    },
    'no-op': {
      right: {},
      strays: [
        {
          who: 'finishes before n3 leads',
          hands: watch(1.5),
          told: /Commit index updates \(n3, index = 25, term = 4\): 0/,
        },
      ],
    },
  },
  'new-disk': {
    lucky: { right: {}, strays: [{ who: 'finishes early', hands: watch(2), told: /end by itself/ }] },
    unlucky: { right: {}, strays: [{ who: 'finishes early', hands: watch(4), told: /end by itself/ }] },
    guarded: {
      right: { set: () => ({ disk: { checks: 'ledger' } }) },
      strays: [
        {
          who: 'takes checksums',
          set: () => ({ disk: { checks: 'checksums' } }),
          told: /Every checksum of a backup is valid/,
        },
        {
          who: 'takes a mirror',
          set: () => ({ disk: { checks: 'checksums', mirrored: ['n1'] } }),
          told: /both disks of a mirror/,
        },
      ],
    },
  },
  acknowledged: {
    'at-once': {
      right: {},
      strays: [{ who: 'takes the planned faults away', set: () => ({ faults: [] }), told: /yet: Crash/ }],
    },
    'your-choice': {
      right: { set: ({ config }) => ({ config: { ...config, mode: 'semi-synchronous' } }) },
      strays: [
        { who: 'changes nothing', told: /Which nodes must store a write/ },
        {
          who: 'takes the crash away',
          set: ({ config }) => ({ config: { ...config, mode: 'synchronous' }, faults: [] }),
          told: /This run differs/,
        },
      ],
    },
  },
  'r-plus-w': {
    'stand-ins': {
      right: {},
      strays: [{ who: 'finishes before the cut', hands: watch(1.5), told: /Leave the scheduled faults/ }],
    },
    strict: {
      right: { set: ({ config }) => ({ config: { ...config, sloppy: false } }) },
      strays: [{ who: 'changes nothing', told: /need not overlap/ }],
    },
    concurrent: {
      right: {},
      strays: [{ who: 'finishes before the inversion', hands: watch(1), told: /Linearizability held/ }],
    },
  },
  'one-machine-more': {
    remainder: {
      right: {},
      strays: [{ who: 'finishes before the fifth joins', hands: watch(3), told: /n6 must join/ }],
    },
    better: {
      right: { set: ({ config }) => ({ config: { ...config, placement: 'ring' } }) },
      strays: [{ who: 'changes nothing', told: /Which rule moves keys only to the new owner/ }],
    },
  },
  'holding-the-lock': {
    expires: {
      right: {},
      strays: [
        {
          who: 'finishes before anybody stands still',
          hands: watch(0.7),
          told: /Leave the scheduled faults/,
        },
      ],
    },
    safe: {
      right: { set: ({ config }) => ({ config: { ...config, variant: 'fencing' } }) },
      strays: [
        {
          who: 'lets the lock know less',
          set: ({ config }) => ({ config: { ...config, variant: 'setnx' } }),
          told: /lets the counter itself check/,
        },
      ],
    },
  },
  'impatient-clients': {
    storm: {
      right: {},
      strays: [
        { who: 'finishes while the links are quick', hands: watch(2), told: /Leave the scheduled faults/ },
      ],
    },
    calm: {
      right: { set: withPolicy({ timeout: 'adaptive' }) },
      strays: [
        { who: 'changes nothing', told: /How long should a client wait/ },
        { who: 'forbids to ask again', set: withPolicy({ retries: 0 }), told: /clients gave up too early/ },
      ],
    },
  },
  'find-the-planted-bug': {
    'power-cut': {
      right: { hands: watch(8) },
      strays: [{ who: 'finishes before the power cut', hands: watch(3), told: /Linearizability held/ }],
    },
  },
}

function pause(target: string, forSeconds: number): { fault: object; forSeconds: number } {
  return { fault: { kind: 'pause', target }, forSeconds }
}

function crash(target: string, forSeconds: number): { fault: object; forSeconds: number } {
  return { fault: { kind: 'crash', target }, forSeconds }
}

function withPolicy(change: object): NonNullable<Try['set']> {
  return ({ workload }) => ({ workload: { ...workload, policy: { ...workload.policy, ...change } } })
}
