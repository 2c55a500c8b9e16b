import { ailing } from './ailing.ts'
import { cutPower } from './harming.ts'
import type { KindOfFault } from './kind-of-fault.ts'
import { sickTime } from './sick-time.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The node restarts, and every read fails. */
    'read-error': { readonly target: Target }
  }
}

const uphold = ailing('read-error', 'failsReads')

export const readError: KindOfFault<'read-error'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'while it lasts',
  words: {
    en: {
      name: 'Read error',
      about: 'The node restarts and cannot read its disk. It stays down rather than begin with nothing.',
      begins: '{targets}: the disk cannot be read',
      ends: 'The disk can be read again',
      had: 'The disk of {nodes} could not be read',
    },
    'zh-CN': {
      name: '读取错误',
      about: '节点重新启动，却读不出自己的磁盘。它宁可停机，也不从零开始。',
      begins: '{targets} 的磁盘无法读取',
      ends: '磁盘又能读取了',
      had: '{nodes} 的磁盘无法读取',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin(active, node, scene) {
    uphold(node, scene)
    cutPower(active, node, scene)
  },
  uphold,
  end(_, node, scene) {
    uphold(node, scene)
    scene.release(node)
  },
  effect: sickTime,
}
