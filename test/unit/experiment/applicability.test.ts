import { expect, test } from 'vitest'
import { withApplicability } from '../../../src/core/experiment/applicability.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { noWitness } from '../../../src/core/model/verdict.ts'
import { protocolOf } from '../../../src/core/protocol/protocol-of.ts'
import { evidenceBlocks } from '../../../src/core/report/evidence-section.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { checkName } from '../../../src/core/narrative/verdict-text.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { experimentFile } from './experiment-file.ts'

function disabledChecks(fields: object, answer: 'ok' | 'illegal' = 'ok'): string {
  const experiment = validExperiment({ name: 'Settings', driver: 'simulated', ...fields })
  const sentence = { key: 'invariant.ok', values: {} }
  const verdicts = protocolOf(experiment).invariants.map(({ id }) => ({
    check: id,
    answer,
    sentence,
    witness: noWitness,
  }))
  return withApplicability(verdicts, experiment)
    .flatMap(({ check, applies }) => (applies === false ? [check] : []))
    .join(' ')
}

test.each([
  ['raft', { read: 'lease' }, ''],
  ['raft', { read: 'log', preVote: false, snapshotEvery: 0 }, 'R13 R14 R15 R16'],
  ['sharded-commit', { snapshotEvery: 0 }, 'R14 R16'],
  ['consensus-lock', {}, 'L5 R14'],
  ['primary-backup', {}, ''],
  ['primary-backup', { mode: 'semi-synchronous' }, 'PB1'],
  ['primary-backup', { mode: 'semi-synchronous', degrade: true }, 'PB1 PB2'],
  ['dynamo', {}, 'D1'],
  ['dynamo', { sloppy: false }, 'D3'],
  ['dynamo', { sloppy: false, R: 1, antiEntropy: false }, 'D1 D3 D4'],
  ['publish-subscribe', { acknowledgements: 1 }, ''],
  ['publish-subscribe', {}, 'S4'],
  ['publish-subscribe', { delivery: 'fire-and-forget' }, 'S3 S4'],
  ['lease-lock', {}, 'L2 L3 L5'],
  ['lease-lock', { variant: 'fencing', checksLease: true }, ''],
  ['sharding', {}, 'H4'],
  ['membership', { detector: 'phi' }, 'F4'],
  ['membership', { detector: 'swim' }, 'F3'],
])('%s with %j disables the invariants "%s"', (protocol, config, checks) => {
  expect(disabledChecks({ protocol, config })).toBe(checks)
})

test('a check applies if it was violated, or if an intervention changes its setting', () => {
  expect(disabledChecks({ protocol: 'raft' }, 'illegal')).toBe('')
  expect(
    disabledChecks({ protocol: 'raft', deeds: [{ kind: 'configure', config: { read: 'lease' }, atMs: 9 }] }),
  ).toBe('')
})

test.each([
  ['cross-region-failover', 'PB2', 'mode = asynchronous', 2],
  ['sloppy-quorum', 'D1', 'sloppy = true', 1],
])(
  'in %s, the disabled check %s keeps its verdict, names the setting "%s" and does not count as passed',
  (name, check, setting, count) => {
    const experiment = experimentFile(name, { durationSeconds: 0.5 })
    const run = { experiment, ...checkExperiment(experiment) }
    expect(run.verdicts.find((verdict) => verdict.check === check)).toMatchObject({
      answer: 'ok',
      applies: false,
    })
    const document = { ...run, history: [], proof: [] }
    const texts = evidenceBlocks(document, { data: { checks: [] } }, 'en').others.map((block) =>
      block.kind === 'paragraph' ? block.text : '',
    )
    const switchedOff = texts.find((text) => text.startsWith(`Switched off by ${setting}: `))!
    const title = formatText(checkName(check, protocolInfoOf(experiment)), 'en')
    expect(switchedOff).toContain(title)
    expect(switchedOff.split(', ')).toHaveLength(count)
    expect(texts.find((text) => text.startsWith('Held'))).not.toContain(title)
  },
)
