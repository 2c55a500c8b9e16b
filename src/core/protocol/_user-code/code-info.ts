/** The `ProtocolInfo` of each user protocol. It is built from the manifest alone, so showing a run executes no code. */
import {
  broadcastChecks,
  checksValidity,
  codeFaults,
  codeNodesMax,
  defaultRecoveryMs,
  protocolIdOf,
  raftRulesCheck,
  toleratedFailures,
  type Manifest,
  type ProtocolCode,
} from '../../code/manifest.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'
import type { ProtocolInfo } from '../contract.ts'
import { explainCodeNote, roleKey } from './code-explain.ts'

const cache = new WeakMap<ProtocolCode, ProtocolInfo>()

export function codeProtocolInfo(code: ProtocolCode): ProtocolInfo {
  return cache.getOrInsertComputed(code, () => createInfo(code))
}

function createInfo(code: ProtocolCode): ProtocolInfo {
  const { manifest } = code
  const { workload, tolerates, recoveryMs } = manifest
  const drift = manifest.faults.includes('clock') ? undefined : manifest.driftPercent
  const id = protocolIdOf(code)
  return {
    id,
    code,
    family: 'custom',
    title: literal(manifest.name),
    summary: 'code.summary',
    paper: '',
    faultModel: {
      processes: manifest.faults.includes('crash') ? 'crash-recovery' : 'crash-stop',
      network: 'asynchronous',
      toleratedFailures: (nodes) => toleratedFailures(manifest, nodes),
      recoveryMs: () => recoveryMs,
      quorum: tolerates === 'none' ? 'quorum.everyNode' : 'quorum.majority',
      beyond: ['wipe', ...codeFaults.filter((kind) => !manifest.faults.includes(kind))],
      // The fault model bounds the difference between two clocks, of which one may be fast and the other slow.
      ...(drift !== undefined && {
        driftPercentMax: () => Math.ceil((100 * (100 + drift)) / (100 - drift) - 100),
        servesUnderDrift: true,
      }),
    },
    nodeCount: { min: 1, max: codeNodesMax, default: manifest.nodes[0]! },
    configFields: Object.entries(manifest.config).map(([name, value]) => ({
      kind: 'number',
      name,
      default: value,
      min: -Number.MAX_SAFE_INTEGER,
      max: Number.MAX_SAFE_INTEGER,
    })),
    workloads: [workload],
    sessions: manifest.deduplicates,
    ...(manifest.consistency === 'eventual' && {
      restMs: () => recoveryMs ?? defaultRecoveryMs,
      guarantees: () => [workload, 'converged'],
    }),
    ...(workload === 'broadcast' && recoveryMs !== null && { restMs: () => recoveryMs }),
    leaderless: !manifest.hasLeader,
    // The roles are free text, so only these names are known to mean a replica.
    roles: ({ nodes }) =>
      ['follower', 'candidate', 'backup', 'replica'].map((name) => ({
        key: roleKey(name),
        holders: 'some',
        nodes,
        isBackup: true,
      })),
    names: namesOf(manifest),
    messages: {},
    tables: { data: 'name' },
    log: null,
    configProblem: () => null,
    explain: (note, node) => explainCodeNote(note, node, code),
    // Only the author knows the meaning of a structured value.
    explainRow: ({ key, value }) =>
      typeof value === 'object' ? null : textFor('row.saved', { key, value: JSON.stringify(value) }),
  }
}

function namesOf(manifest: Manifest): ProtocolInfo['names'] {
  const builtIn = [
    'exception',
    'agree',
    ...(checksValidity(manifest) ? ['validity'] : []),
    ...(manifest.algorithm === 'raft' ? [raftRulesCheck] : []),
  ]
  return {
    invariant: [...new Set([...builtIn, ...broadcastChecks(manifest), ...manifest.invariants])],
    mutant: Object.keys(manifest.mutants),
  }
}
