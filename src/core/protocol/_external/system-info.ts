/** The `ProtocolInfo` of a real system. It is built from the manifest alone, so showing a run executes no code. */
import type { Note } from '../../model/effect.ts'
import type { FaultKind } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import { isRoleNote } from '../../model/note.ts'
import { systemNodesMax, systemWorkloads } from '../../model/external/system-bounds.ts'
import { episodeProgress, systemNoteOf } from '../../model/external/system-note.ts'
import { literal, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Config, ConfigField, ConfigValue, ProtocolChoice, ProtocolInfo } from '../contract.ts'
import { createExternalInfo, unknownFaultModel } from './external-info.ts'
import { systemProtocol, type SystemManifest } from './system-manifest.ts'

const cache = new WeakMap<SystemManifest, ProtocolInfo>()

/** Until an adapter has described the system, it has every workload and the settings that the experiment names. */
export function systemInfo({ system, config = {} }: ProtocolChoice): ProtocolInfo {
  if (system === undefined) return createInfo(undescribed(config), 'system.title', true)
  return cache.getOrInsertComputed(system, () =>
    createInfo(system, literal(system.name), system.actions.length > 0),
  )
}

function undescribed(settings: Config): SystemManifest {
  return {
    name: '',
    nodes: 3,
    settings,
    workloads: systemWorkloads,
    hasCas: true,
    hasRoles: true,
    actions: [],
    serves: 'any',
    promises: null,
    settleMs: 0,
    network: 'socket',
  }
}

function createInfo(system: SystemManifest, title: string, hasActions: boolean): ProtocolInfo {
  const faults: FaultKind[] = ['crash', 'pause', 'wipe', 'rolling-restart', 'power-loss']
  if (system.network !== 'none') faults.push('partition', 'clog', 'delay')
  if (hasActions) faults.push('action')
  return createExternalInfo({
    id: systemProtocol,
    family: 'custom',
    title,
    summary: 'system.summary',
    paper: '',
    external: { faults, carriesMessages: false, hasUnknownFaultModel: true },
    faultModel: unknownFaultModel,
    nodeCount: { min: 1, max: systemNodesMax, default: system.nodes },
    configFields: Object.entries(system.settings).map(([name, value]) => fieldOf(name, value)),
    workloads: system.workloads,
    leaderless: !system.hasRoles,
    roles: ({ nodes }) =>
      system.hasRoles ? [{ key: 'system.role.follower', holders: 'some', nodes, isBackup: true }] : [],
    ...(!system.hasCas && { rejectsCas: true }),
    administers: hasActions ? ['action'] : [],
    explain,
    names: { invariant: [], mutant: [] },
  })
}

function fieldOf(name: string, value: ConfigValue): ConfigField {
  if (typeof value === 'boolean') return { kind: 'flag', name, default: value }
  if (typeof value === 'string')
    return { kind: 'choice', name, default: value, choices: [value], isOpen: true }
  return { kind: 'number', name, default: value, min: -Number.MAX_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER }
}

function explain(note: Note, node: NodeId): CatalogueText | null {
  if (isRoleNote(note)) return textFor(note.leads ? 'system.note.leader' : 'system.note.follower', { node })
  const evidence = systemNoteOf(note)
  if (evidence?.kind === 'settled') return textFor('system.note.settled')
  if (evidence?.kind === 'unsettled') return textFor('system.note.unsettled')
  if (evidence?.kind === 'bypass')
    return textFor('system.note.bypass', {
      from: evidence.from,
      to: evidence.to,
      port: String(evidence.port),
    })
  if (evidence?.kind === 'udp') return textFor('system.note.udp', { node: evidence.owner })
  if (evidence?.kind === 'powerLost') return textFor('power.note.lost', { node, bytes: evidence.bytes })
  if (evidence?.kind === 'powerFailed') return textFor('power.note.failed', { node, reason: evidence.reason })
  if (evidence?.kind === 'lockShared')
    return textFor('lock.note.overwritten', {
      key: evidence.key,
      holder: evidence.holder,
      other: evidence.other,
    })
  if (evidence?.kind === 'died') return textFor('system.note.died', { node })
  if (evidence?.kind !== 'action') return evidence && episodeProgress(evidence, node)
  const { name, error } = evidence
  return error === null
    ? textFor('system.note.action', { node, name })
    : textFor('system.note.actionFailed', { node, name, error })
}
