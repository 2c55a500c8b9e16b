import { expect, it } from 'vitest'
import { clientChecks } from '../../../src/core/check/run/check-names.ts'
import { historyModels } from '../../../src/tools/histories/core/check/history/history-models.ts'
import { checkInfoOf, checksWhere } from '../../../src/core/model/results/check-table.ts'

const modelChecks = new Set(historyModels.flatMap(({ checks }) => Object.keys(checks)))

it('every check of a history model is listed in the check table', () => {
  expect([...modelChecks].filter((check) => checkInfoOf(check).kind !== 'history')).toEqual([])
})

it('every history check in the table applies to a run or belongs to a model', () => {
  const notForRuns = checksWhere(({ kind, appliesTo }) => kind === 'history' && appliesTo === undefined)
  expect(notForRuns.filter((check) => !modelChecks.has(check))).toEqual([])
})

it.each(['R1', 'constructor', '__proto__'])(
  'the name %s, which is not in the check table, is treated as an invariant',
  (name) => {
    expect(checkInfoOf(name)).toEqual({ kind: 'invariant' })
  },
)

it('a Maelstrom set must converge but need not be linearizable', () => {
  const maelstrom = { okFractionMin: 0, finalReadsUs: 0, quietUs: 0, timeoutUs: 0 }
  expect(clientChecks({ workload: 'set' })).toEqual(['set', 'linearizable'])
  expect(clientChecks({ workload: 'set', maelstrom })).toEqual(['set', 'converged', 'ok-fraction'])
})
