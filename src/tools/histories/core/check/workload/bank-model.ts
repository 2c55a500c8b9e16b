import type { ValueShape } from '../../../../../core/check/objects/operation-shape.ts'
import { bankOrder } from './bank-order-check.ts'
import { bankBalances, isBalances } from '../../../../../core/check/workload/bank-balances.ts'
import { workloadModel } from './workload-model.ts'

const balancesShape: ValueShape = {
  matches: isBalances,
  name: 'the balance of each account, as whole numbers',
}

export const bankModel = workloadModel({
  id: 'bank',
  operations: { read: { output: balancesShape }, transfer: {} },
  initialShape: balancesShape,
  checks: { bank: bankBalances, 'bank-order': bankOrder },
  onRequest: ['bank-order'],
})
