/** The entry file of the switch's thread. */
import { parentPort, workerData } from 'node:worker_threads'
import { required } from '../../../core/base/assert.ts'
import { threadData } from '../../../platform/node/spare-threads.ts'
import type { SwitchCommand, SwitchReport, ThreadData } from '../cross-thread/thread-message.ts'
import { SwitchThread } from './switch-thread.ts'

const control = required(parentPort, 'The switch must run in a worker thread.')
const report = (message: SwitchReport): void => control.postMessage(message)
const thread = new SwitchThread((await threadData(workerData)) as ThreadData, report)
control.on('message', (command: SwitchCommand) => thread.onCommand(command))
report({ kind: 'ready' })
