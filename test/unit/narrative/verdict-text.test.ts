import { describe, expect, test } from 'vitest'
import { checkNames } from '../../../src/core/check/run/check-names.ts'
import { historyModels } from '../../../src/tools/histories/core/check/history/history-models.ts'
import { workloadIds } from '../../../src/core/model/operation.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import type { Language } from '../../../src/core/text/language.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { noWitness, type Answer, type Verdict } from '../../../src/core/model/verdict.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { checkDefinition, checkName, verdictStatement } from '../../../src/core/narrative/verdict-text.ts'

const generalChecks = new Set([
  'liveness',
  ...workloadIds.flatMap((workload) => checkNames({ workload, copies: true, invariants: [] })),
  ...historyModels.flatMap(({ checks }) => Object.keys(checks)),
])
const groups = [
  { title: 'general checks', info: null, checks: [...generalChecks] },
  ...protocols.map((info) => ({ title: info.id, info, checks: info.invariants.map(({ id }) => id) })),
]
const patterns: Record<Language, { ok: RegExp; illegal: RegExp; definition: string }> = {
  en: {
    ok: /^[A-Z].+ held: ([a-z][^.{]+\.)$/,
    illegal: /^[A-Z].+ violated: ([a-z][^.{]+\.)$/,
    definition: 'Definition: ',
  },
  'zh-CN': {
    ok: /成立：(.*\p{sc=Han}.*。)$/u,
    illegal: /^违反.+：(.*\p{sc=Han}.*。)$/u,
    definition: '定义：',
  },
}

function verdict(check: string, answer: Answer, rest: Partial<Verdict> = {}): Verdict {
  return { check, answer, sentence: textFor('invariant.ok'), witness: noWitness, ...rest }
}

describe.each(['en', 'zh-CN'] as const)('in %s', (language) => {
  test.each(groups)(
    '$title: each check has a unique name, a definition and a violation message',
    ({ info, checks }) => {
      const pattern = patterns[language]
      for (const check of checks) {
        const [held, failed] = (['ok', 'illegal'] as const).map((answer) => {
          const text = formatText(verdictStatement(verdict(check, answer), info), language)
          expect(text).toMatch(pattern[answer])
          return pattern[answer].exec(text)![1]!
        })
        expect(failed).not.toBe(held)
        expect(formatText(checkDefinition(check, info)!, language)).toBe(`${pattern.definition}${held}`)
      }
      const names = checks.map((check) => formatText(checkName(check, info), language).replace(/[(（].*/, ''))
      expect(new Set(names).size).toBe(checks.length)
    },
  )
})

test.each([
  [verdict('R1', 'ok'), 'Election Safety held: at most one leader per term.'],
  [verdict('R1', 'illegal'), 'Election Safety violated: two leaders were elected in one term.'],
  [verdict('R1', 'unknown'), 'Election Safety not decided.'],
  [verdict('my-check', 'illegal'), 'my-check violated.'],
  [
    verdict('set', 'illegal', {
      kind: 'lost-write',
      promised: false,
      sentence: textFor('set.lost'),
      witness: { ...noWitness, data: { lost: 12 } },
    }),
    'Set integrity violated: 12 acknowledged additions lost (allowed by this configuration).',
  ],
])('a verdict is formatted as one statement (case %#)', (checked, text) => {
  expect(formatText(verdictStatement(checked, protocolInfoOf({ protocol: 'raft' })), 'en')).toBe(text)
})
