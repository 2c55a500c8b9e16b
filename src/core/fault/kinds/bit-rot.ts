import type { NodeId } from '../../model/identity.ts'
import { downTime } from './down-time.ts'
import type { KindOfFault, Scene } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The node restarts, and one row of its disk cannot be read any more. */
    'bit-rot': { readonly target: Target }
  }
}

export const bitRot: KindOfFault<'bit-rot'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  words: {
    en: {
      name: 'Bit rot',
      about:
        'The node restarts, and one row on its disk cannot be read any more. The checksum shows it, and the node refuses to serve with what is left.',
      begins: '{targets}: a row on the disk has rotted',
      ends: 'The rotten disk is past mending',
      had: 'The disk of {nodes} rotted',
    },
    'zh-CN': {
      name: '位衰减',
      about: '节点重新启动，磁盘上有一行再也读不出来。校验和发现了它，节点拒绝用剩下的内容提供服务。',
      begins: '{targets} 的磁盘上有一行损坏',
      ends: '损坏的磁盘无法修复',
      had: '{nodes} 的磁盘损坏',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin(active, node, scene) {
    scene.actuator.crash(node, false, (writes) => (active.writesLost += writes))
    rot(node, scene)
    scene.release(node)
  },
  uphold: rot,
  // Where there was nothing to rot the node went on.
  effect(active, nowUs, actuator) {
    const down = actuator.cluster().flatMap(({ node, up }) => (up ? [] : [node]))
    return downTime({ ...active, targets: active.targets.filter((node) => down.includes(node)) }, nowUs)
  },
}

/** What has rotted stays so. */
function rot(node: NodeId, { actuator, luck }: Scene): void {
  actuator.rot(node, luck())
}
