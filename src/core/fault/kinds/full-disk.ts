import { ailing } from './ailing.ts'
import type { KindOfFault } from './kind-of-fault.ts'
import { sickTime } from './sick-time.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The disk takes no more writes. */
    'full-disk': { readonly target: Target }
  }
}

const uphold = ailing('full-disk', 'isFull')

export const fullDisk: KindOfFault<'full-disk'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'while it lasts',
  words: {
    en: {
      name: 'Full disk',
      about:
        'The disk takes no more writes. A node that needs one stops: it can promise nothing any more. Healing makes room and starts it again.',
      begins: '{targets}: the disk is full',
      ends: 'There is room on the disk again',
      had: 'The disk of {nodes} was full',
    },
    'zh-CN': {
      name: '磁盘已满',
      about: '磁盘不再接受写入。需要写入的节点会停止，因为它再也无法作出承诺；恢复后腾出空间并重新启动。',
      begins: '{targets} 的磁盘已满',
      ends: '磁盘又有了空间',
      had: '{nodes} 的磁盘已满',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  uphold,
  end(_, node, scene) {
    // There is room before the node starts, and writes.
    uphold(node, scene)
    scene.release(node)
  },
  effect: sickTime,
}
