/**
 * Runs a live cluster at the lowest priority alongside busy programs until its nodes are starved, and prints how many
 * milliseconds they waited. This is a separate program because a process cannot raise its priority again.
 */
import { spawn } from 'node:child_process'
import { availableParallelism, constants, setPriority } from 'node:os'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { runExperiment } from '../../../src/host/run/run-experiment.ts'

/** A program that burns CPU in bursts, from its first input until its input ends. */
const busyProgram = `
  function burst() {
    for (const until = Date.now() + 1_000; Date.now() < until; );
    setTimeout(burst, 500)
  }
  process.stdin.once('data', burst).once('end', () => process.exit())`

const programs = Array.from({ length: 2 * availableParallelism() }, () =>
  spawn(process.execPath, ['-e', busyProgram], { stdio: ['pipe', 'ignore', 'ignore'] }),
)
setPriority(constants.priority.PRIORITY_LOW)

const experiment = { name: 'starved', protocol: 'raft', nodes: 3, driver: 'live', recording: 'light' }
let isStarved = false
const { record } = await runExperiment(validExperiment({ ...experiment, durationSeconds: 600 }), {
  onEvent({ seq, kind }) {
    if (seq === 1) for (const { stdin } of programs) stdin.write('begin')
    if (kind !== 'starved') return
    isStarved = true
    for (const program of programs) program.kill('SIGKILL')
  },
  shouldFinish: () => isStarved,
})
process.stdout.write(String(record.measures.processorWaitMs))
