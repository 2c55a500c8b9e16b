/** The entry file of a node's thread. */
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { required } from '../../../core/base/assert.ts'
import { threadData } from '../../../platform/node/spare-threads.ts'
import { requireSqlite } from '#platform/sqlite.ts'
import type { ClusterHint } from '../cross-thread/thread.ts'
import { NodeThread } from './node-thread.ts'
import type { NodeCommand, NodeReport, NodeThreadData } from '../cross-thread/thread-message.ts'
import { threadProtocol } from '../cross-thread/thread-protocol.ts'

const control = required(parentPort, 'A node must run in a worker thread.')
const data = (await threadData(workerData, async ({ protocol: id }: ClusterHint) => {
  requireSqlite()
  if (id !== null) await threadProtocol({ id, module: null, detector: null })
})) as NodeThreadData
const report = (message: NodeReport): void => control.postMessage(message)
const protocol = await threadProtocol(data.protocol)
const thread: NodeThread = new NodeThread(data, protocol, report, () => {
  for (let next = receiveMessageOnPort(control); next !== undefined; next = receiveMessageOnPort(control))
    thread.onCommand(next.message as NodeCommand)
})
control.on('message', (command: NodeCommand) => thread.onCommand(command))
report({ kind: 'ready' })
