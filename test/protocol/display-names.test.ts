import { expect, test } from 'vitest'
import { fieldsOf } from '../../src/core/model/display/message-fields.ts'
import { fieldName } from '../../src/core/model/display/message-names.ts'
import type { Note } from '../../src/core/model/effect.ts'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import { languages } from '../../src/core/text/language.ts'
import { formatText } from '../../src/core/text/format.ts'
import { messagesOf } from '../catalogue.ts'

test.each([
  ['raft', 'AppendEntries'],
  ['sharded-commit', 'Raft.AppendEntries'],
  ['consensus-lock', 'Raft.AppendEntries'],
])('%s names the fields of %s as in Figure 2 of the Raft paper', (protocol, type) => {
  const wireNames = ['term', 'prevIndex', 'prevTerm', 'entries', 'commit']
  expect(wireNames.map((field) => fieldName(protocolInfoOf({ protocol }), type, field))).toEqual([
    'term',
    'prevLogIndex',
    'prevLogTerm',
    'entries',
    'leaderCommit',
  ])
})

test.each(['two-phase-commit', 'three-phase-commit'])(
  '%s reports a commit once, at the coordinator',
  (protocol) => {
    const decided = {
      kind: 'decided',
      txid: '1.78',
      decision: 'commit',
      reason: null,
      writes: [],
      by: 'votes',
      without: [],
    }
    const explain = (at: string) => protocolInfoOf({ protocol }).explain({ ...decided, at } as Note, 'n1')
    expect(formatText(explain('coordinator')!, 'en')).toBe('n1 commits T1-78.')
    expect(formatText(explain('coordinator')!, 'zh-CN')).toBe('n1 提交 T1-78。')
    expect(explain('participant')).toBeNull()
  },
)

test('Transaction ids in a message cannot be mistaken for times', () => {
  const prepare = { type: 'Prepare', txid: '2.10', floor: '1.78', life: 1 }
  expect(fieldsOf(prepare)).toEqual({ txid: 'T2-10', floor: 'T1-78', life: 1 })
})

test('No text of a commit protocol shows a bare transaction id', () => {
  for (const protocol of ['two-phase-commit', 'three-phase-commit', 'sharded-commit']) {
    const texts = languages.flatMap((language) => Object.values(messagesOf(language, protocol)))
    expect(texts.filter((text) => /\{(txids?|holder)\}/.test(text))).toEqual([])
  }
})
