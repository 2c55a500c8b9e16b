import { expect, test } from 'vitest'
import { dynamoInfo } from '../../../src/core/protocol/dynamo/info.ts'
import { multiPaxosInfo } from '../../../src/core/protocol/multi-paxos/info.ts'
import { paxosInfo } from '../../../src/core/protocol/paxos/info.ts'
import { primaryBackupInfo } from '../../../src/core/protocol/primary-backup/info.ts'
import { twoPhaseCommitInfo } from '../../../src/core/protocol/two-phase-commit/info.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { messageMark } from '../../../src/core/narrative/message-mark.ts'
import {
  contentText,
  effectLines,
  outcomeText,
  settingsLabel,
} from '../../../src/renderer/panels/board/board-text.ts'

const ballot = { round: 2, node: 'n2' }
const held = (message: { type: string; [field: string]: unknown }, to = 'n3') => ({
  id: 1,
  from: 'n2',
  to,
  message,
})

test('a promise tells whether its acceptor has accepted a value, and in which ballot', () => {
  const vote = { ballot: { round: 1, node: 'n1' }, value: 'A' }
  expect(contentText(paxosInfo, held({ type: 'Promise', key: 'd1', ballot, vote }))).toBe(
    'I promise 2.n2. I accepted "A" in ballot 1.n1.',
  )
  expect(contentText(paxosInfo, held({ type: 'Promise', key: 'd1', ballot, vote: null }))).toBe(
    'I promise 2.n2. I have accepted nothing.',
  )
})

test.each([
  ['d9: Promise me ballot 2.n2.', paxosInfo, { type: 'Prepare', key: 'd9', ballot }],
  ['d7: 107 is chosen.', paxosInfo, { type: 'Chosen', decrees: [{ key: 'd7', value: 107 }] }],
  [
    'decree…0000007: Promise me ballot 2.n2.',
    paxosInfo,
    { type: 'Prepare', key: `decree${'7'.padStart(54, '0')}`, ballot },
  ],
  [
    'Here are 2 decrees, each with its chosen value.',
    paxosInfo,
    { type: 'Chosen', decrees: [1, 2].map((value) => ({ key: `d${value}`, value })) },
  ],
  ['T1-8: Yes, I can commit.', twoPhaseCommitInfo, { type: 'Vote', txid: '1.8', vote: 'yes' }],
  [
    'I accepted slots 3 to 5 in ballot 2.n2.',
    multiPaxosInfo,
    { type: 'Accepted', ballot, fromSlot: 3, toSlot: 5 },
  ],
  [
    'Store 2 siblings of k1: 4 | 5.',
    dynamoInfo,
    { type: 'Store', key: 'k1', versions: [{ value: 4 }, { value: 5 }] },
  ],
])('a bubble says all that its message is about: %s', (text, protocol, message) => {
  const sent = { kind: 'sent', seq: 0, timeUs: 0, ...held(message) } as const
  expect(formatText(messageMark(sent, { endUs: null, fate: null }, protocol).words!, 'en')).toBe(text)
})

test('a message that its protocol does not paraphrase shows its fields', () => {
  expect(contentText({ ...paxosInfo, paraphrase: undefined }, held({ type: 'Pull', after: 3 }))).toBe(
    '{after:3}',
  )
})

test('a broadcast is one line among the effects of a move, and hidden messages are only named', () => {
  const prepare = { type: 'Prepare', key: 'd1', ballot }
  const events = [held(prepare, 'n4'), held(prepare, 'n3'), held({ type: 'Pull', after: 0 })].map(
    (sent, seq): TraceEvent => ({ kind: 'sent', seq, timeUs: 0, ...sent }),
  )
  const hidden = 'Sent, but never delivered on this board: Pull.'
  expect(effectLines(paxosInfo, events, ['Pull'])).toEqual(['n2 → n3 n4: Promise me ballot 2.n2.', hidden])
  expect(effectLines(paxosInfo, events.slice(2), ['Pull'])).toEqual([hidden])
})

test('a takeover is one line, although the node passes through two roles', () => {
  const role = (name: string) => ({
    kind: 'role',
    role: `primary-backup.role.${name}`,
    leads: name === 'primary',
    epoch: 3,
  })
  const events = [
    role('collecting'),
    { kind: 'tookOver', number: 3, position: { index: 2 } },
    role('primary'),
  ].map((note, seq): TraceEvent => ({ kind: 'noted', seq, timeUs: 0, node: 'n3', note }))
  expect(effectLines(primaryBackupInfo, events, [])).toEqual(['n3 becomes primary of view 3 with 2 records.'])
})

test('a read of nothing is not shown like an acknowledged write', () => {
  const done = { outcome: 'ok', value: null } as const
  expect(outcomeText({ operation: { f: 'read', key: 'x' }, ...done })).toBe('no value')
  expect(outcomeText({ operation: { f: 'write', key: 'x', value: 1 }, ...done })).toBe('done')
  const response = held({ type: 'Response', seq: 1, reply: { kind: 'done', value: null } }, 'c1')
  const clients = [{ client: 'c1', operations: [{ operation: { f: 'read', key: 'x' } as const, ...done }] }]
  expect(contentText(paxosInfo, response, clients)).toBe('Request 1 finds no value.')
})

test('a node that crashes and restarts in one move is not said to be down', () => {
  const crashed: TraceEvent = { kind: 'crashed', seq: 0, timeUs: 0, node: 'n4', incarnation: 1, lost: [] }
  const started = { kind: 'started', seq: 1, timeUs: 0, node: 'n4', incarnation: 2 } as TraceEvent
  expect(effectLines(paxosInfo, [crashed], [])).toEqual(['n4 has crashed'])
  expect(effectLines(paxosInfo, [crashed, started], [])).toEqual([
    'n4 restarts with only what is on its disk',
  ])
})

test('a comparison names settings as the editor does', () => {
  expect(settingsLabel(primaryBackupInfo, { mode: 'synchronous' })).toBe(
    '“Replication mode” set to synchronous (all members of the view)',
  )
})
