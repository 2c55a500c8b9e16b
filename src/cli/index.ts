/** The entry point of the command line. */
import { runInProcess } from './process.ts'

process.exitCode = await runInProcess(process.argv.slice(2))
