/** The entry file of the clients' thread. */
import { parentPort, workerData } from 'node:worker_threads'
import { required } from '../../../core/base/assert.ts'
import { threadData } from '../../../platform/node/spare-threads.ts'
import type { ClientCommand, ClientReport, ClientThreadData } from '../cross-thread/thread-message.ts'
import { ClientThread } from './client-thread.ts'

const control = required(parentPort, 'The clients must run in a worker thread.')
const report = (message: ClientReport): void => control.postMessage(message)
const thread = new ClientThread((await threadData(workerData)) as ClientThreadData, report)
control.on('message', (command: ClientCommand) => thread.onCommand(command))
report({ kind: 'ready' })
