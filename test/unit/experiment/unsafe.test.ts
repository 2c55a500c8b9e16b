import { describe, expect, it } from 'vitest'
import { withExperimentDefaults, experimentOf } from '../../../src/core/experiment/experiment-of.ts'
import type { ExperimentFile } from '../../../src/core/experiment/experiment-file.ts'
import { runLabels } from '../../../src/core/experiment/run-label.ts'
import { raft } from '../../../src/core/protocol/raft/machine.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { rejectionText } from '../../refusal-text.ts'

function validationError(file: ExperimentFile): string | null {
  return rejectionText(experimentOf(file))
}

const tooShort = {
  name: 'e',
  protocol: 'raft',
  config: { electionTimeoutMs: 60, heartbeatMs: 50 },
} as const

describe("settings that violate a protocol's constraints", () => {
  it('are rejected with the constraint and a hint', () => {
    expect(validationError(tooShort)).toMatch(/^config: .*60.*; "unsafe": true runs it anyway$/)
    expect(validationError({ name: 'e', protocol: 'two-phase-commit', nodes: 2 })).toBe(
      'nodes: 2 is out of range, expected 3 to 9; "unsafe": true runs it anyway',
    )
  })

  it('are accepted when the experiment is marked unsafe', () => {
    expect(validationError({ ...tooShort, unsafe: true })).toBeNull()
    expect(validationError({ name: 'e', protocol: 'two-phase-commit', nodes: 2, unsafe: true })).toBeNull()
  })

  it('are still checked for type, range and maximum node count when unsafe', () => {
    const unsafe = { ...tooShort, unsafe: true } as const
    expect(validationError({ ...unsafe, config: { heartbeatMs: 0 } })).toBe(
      'config.heartbeatMs: 0 is out of range, expected 5 to 10000',
    )
    expect(validationError({ ...unsafe, config: { heartbeatMs: 'soon' } })).toContain('is not a number')
    expect(validationError({ ...unsafe, nodes: 0 })).toBe('nodes: 0 is out of range, expected 1 to 9')
    expect(validationError({ ...unsafe, nodes: 10 })).toBe('nodes: 10 is out of range, expected 1 to 9')
  })
})

describe('the labels of a run', () => {
  const raftExperiment = (file: Partial<ExperimentFile>) =>
    withExperimentDefaults({ name: 'x', protocol: 'raft', ...file }, raft)

  it('name a constraint only when it is violated', () => {
    const labels = runLabels(raftExperiment({ config: tooShort.config, nodes: 3, unsafe: true }), raft, [])
    expect(labels.map(({ kind }) => kind)).toEqual(['unsafe'])
    expect(labels[0]!.details[0]!.key).toBe('raft.problem.electionTooShort')
    expect(runLabels(raftExperiment({ config: {}, nodes: 3, unsafe: true }), raft, ['crash'])).toEqual([])
  })

  it('report CPU starvation in both languages', () => {
    const [label] = runLabels(raftExperiment({ config: {}, nodes: 3 }), raft, [], {
      processorWaitMs: 812,
      faults: [],
    })
    expect(label?.kind).toBe('busy')
    expect(formatText(label!.details[0]!, 'en')).toBe(
      'Nodes waited up to 0.82 s for a CPU, so the overload of this computer may have caused timeouts and elections.',
    )
    expect(formatText(label!.details[0]!, 'zh-CN')).toContain('0.82 秒')
  })

  it("list each fault kind outside the protocol's fault model once", () => {
    const kinds = ['byzantine', 'crash', 'byzantine', 'wipe'] as const
    const faults = kinds.map(
      (kind) => ({ kind, target: 'n1', behaviour: 'lie', atMs: 0, untilMs: null }) as const,
    )
    const labels = runLabels(raftExperiment({ faults }), raft, kinds)
    expect(labels.map(({ kind }) => kind)).toEqual(['beyond'])
    expect(labels[0]!.details.map(({ values }) => values['kind'])).toEqual([
      'fault.kind.byzantine',
      'fault.kind.wipe',
    ])
  })
})

describe('an admin command in the fault schedule', () => {
  it('is rejected when the protocol does not support it', () => {
    const fault = { kind: 'promote', target: 'n1', atMs: 0, untilMs: null } as const
    expect(validationError({ name: 'e', protocol: 'raft', faults: [fault] })).toMatch(
      /^faults\[0\]\.kind: "promote" is not a command that raft supports, expected one of crash, /,
    )
    const transfer = { ...fault, kind: 'transfer-leadership' } as const
    expect(validationError({ name: 'e', protocol: 'raft', faults: [transfer] })).toBeNull()
  })
})
