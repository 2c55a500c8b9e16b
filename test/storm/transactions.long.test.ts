import { isSoak } from '../soak.ts'
import { transactionStorms } from './transaction-suite.ts'

transactionStorms(5, isSoak ? 80 : 25)
