/** The lab for a terminal. */
import { runInProcess } from './process.ts'

process.exitCode = await runInProcess(process.argv.slice(2))
