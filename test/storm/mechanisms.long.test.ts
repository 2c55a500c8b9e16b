/** Experiments across the protocols, each with a known mechanism. All tests of one experiment share its recording. */
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { answerNotation } from './notation.ts'
import { checkStatements, checkViewsOf, trialOf, type Trial } from './statements/trial.ts'
import { everyNth } from '../soak.ts'

const folder = new URL('../inputs/mechanisms/', import.meta.url)
const names = readdirSync(folder).map((file) => file.replace('.json', ''))

/** In `local-reads-bug` no read happens to be stale, and in `slow-backup-hedged` the slow disk is the view service's. */
const mechanisms: Record<string, RegExp> = {
  'add-before-remove': /^why\.lack\.quorum\(quorum=majority [^;]*nodes=\[n3 n4\] count=2 state=down/,
  'arbiter-down':
    /why\.together\(.*name\.crash\([^)]*n1 role=\S*view-service.*name\.crash\([^)]*n2 role=\S*role\.backup.*obstacle\.down\([^)]*nodes=\[n1 n2\]/,
  // The answer says how a harm began, and not that a breaker has kept it going.
  'breaker-outlasts-coordinator':
    /^why\.lack\.node\(role=coordinator count=1 nodes=n1 state=down\); why\.one\(/,
  'breaker-stays-open': /^why\.lack\.node\(role=owner count=1 nodes=n2 state=down\); why\.one\(/,
  'coordinator-gone': /^why\.lack\.inDoubt\([^;]*role=coordinator\) node=n1 was=down\) count=1\)/,
  'deferred-fsync': /^figure\.rows\.unsynced\.why/,
  'duelling-proposers':
    /^why\.leaders\.preempted\(count=\d+ .*wait\.paxos\.promises\([^)]*lost=([2-9]|\d\d+) /,
  'even-split': /^why\.lack\.split\(quorum=majority /,
  'handover-dropped':
    /why\.(one|together|withMoves)\(faults=\[?fault\.the\(name=fault\.name\.add-member\([^)]*n5/,
  'leader-removed': /wait\.raft\.(notMember|noLeader)\(/,
  'local-reads-bug': /^why\.lack\.stranded(?!.*why\.bug\().*\.preVotes\(node=n2 [^)]*needs=2\)/,
  'lock-outlived': /^figure\.overlaps\.unfenced\.why/,
  'long-election-timeout':
    /^why\.lack\.replaced\([^;]*role=leader\) node=n\d was=down\) node=n\d time=story\.seconds\(value=[23]\.\d\) who=other.*why\.chain\.heard\(/,
  'lossy-pubsub': /^figure\.missed\.why\(/,
  'lww-counter': /figure\.overwritten\.why/,
  'manual-failover': /^why\.lack\.\w+\([^;]*role=primary\) node=n\d was=down.*wait\.primary-backup\.manual\(/,
  'one-copy': /wait\.dynamo\.forwarded\([^)]*to=n2\).*obstacle\.down\([^)]*nodes=n2 /,
  'one-power-loss': /^figure\.rows\.unsynced\.why/,
  'paused-past-the-lease': /^figure\.lateWrites\(/,
  'primary-returns-empty':
    /^why\.lack\.replaced\([^;]*role=primary\) node=n\d was=down\) [^;]*who=other\); why\.one\(/,
  'queued-heartbeats':
    /^why\.lack\.\w+\([^;]*role=leader\) node=n2 was=unreached.*wait\.raft\.noLeader\(node=n2\).*obstacle\.slow-link\(node=n2 nodes=\[n1 n3\]/,
  'rebalance-and-crash': /wait\.sharding\.handover\([^)]*from=n2\).*obstacle\.down\([^)]*nodes=n2 /,
  'shard-loses-majority':
    /sharded-commit\.votes\([^)]*shard=s1 .*obstacle\.down\([^)]*nodes=n4 .*obstacle\.paused\([^)]*nodes=n5 /,
  'slow-backup-hedged': /^why\.withinDeadline/,
  'slow-disks-everywhere':
    /^why\.lack\.degraded\(cause=slow_disk nodes=\[n1 n2 n3\] .*why\.one\(faults=fault\.the\(name=fault\.name\.slow-disk/,
  // Four of seven nodes are left, and all of them must vote for the same candidate.
  'slow-election':
    /^why\.lack\.replaced\([^;]*role=leader\) node=n\d was=down\) node=n\d time=story\.seconds\(value=1\.\d\) who=other.*wait\.raft\.(preVotes|votes)\([^)]*needs=4\b/,
  'supervisor-gives-up': /^why\.lack\.quorum\(quorum=majority [^;]*nodes=\[n2 n3\] count=2 state=down/,
  'three-disks-no-repair': /^figure\.erasure\.lost\.why\(k=4 n=6\)/,
  // The full disk stops n3 for three seconds, which costs more than the coordinator's one.
  'three-phase-full-disk':
    /^why\.lack\.node\(role=participant count=1 nodes=n3 state=down\).*silentSite\(node=n1 site=n3\)/,
  'two-mute-replicas':
    /^why\.lack\.quorum\(quorum=count needed=3 [^;]*nodes=\[n3 n4\] count=2 state=silent(?!.*figure\.byzantine\.beyond)/,
  'upgrade-with-a-dead-node': /^why\.lack\.quorum\(quorum=majority [^;]*nodes=\[n\d n\d\] count=2 state=down/,
  'weak-quorums': /^figure\.quorums\.weak\.why\(n=3 r=1 w=1\)/,
}

describe.each(everyNth(12, names))('%s', (name) => {
  let trial: Trial
  beforeAll(async () => {
    trial = await trialOf(validExperiment(JSON.parse(readFileSync(new URL(`${name}.json`, folder), 'utf8'))))
  })

  test('--verbose and the reports say what the trace shows', () => {
    expect(checkViewsOf(trial)).toEqual([])
  })

  test('the answer to "Why?" states the mechanism', () => {
    expect(answerNotation(trial.statements.answers.why)).toMatch(mechanisms[name]!)
  })

  test('every statement holds', () => {
    expect(checkStatements(trial).found).toEqual([])
  })
})
