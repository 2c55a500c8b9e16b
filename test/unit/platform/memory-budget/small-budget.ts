/** Preloaded with `--import`, this gives a process the memory budget in `BUDGET_MB`, as if it had inherited that. */
import { setEnvironmentData } from 'node:worker_threads'

const budgetMb = Number(process.env['BUDGET_MB'])
if (budgetMb > 0) setEnvironmentData('faultline.memoryBudget', { budgetMb, descendantsMb: null })
