import type { ProtocolInfo } from '../contract.ts'
import { etcdInfo } from './etcd-info.ts'
import { maelstromInfo } from './maelstrom-info.ts'

/** The systems that run as separate processes. */
export const externalInfos: readonly ProtocolInfo[] = [etcdInfo, maelstromInfo]
