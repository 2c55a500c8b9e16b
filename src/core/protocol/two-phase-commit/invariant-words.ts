import type { PropertyTable } from '../../model/property-words.ts'
import { commitmentInvariantWords } from '../atomic-commitment/invariant-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  ...commitmentInvariantWords,
  'T-Presume': {
    en: [
      'Presumption Safety',
      'the coordinator forgets only transactions that have ended',
      'the coordinator forgot a transaction that had not ended',
    ],
    'zh-CN': ['推定安全性', '协调者只遗忘已结束的事务', '协调者遗忘了尚未结束的事务'],
  },
}
