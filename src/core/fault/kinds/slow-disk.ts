import { sickTime } from './sick-time.ts'
import { milliseconds, type KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Every sync of the node's disk takes that much longer. */
    'slow-disk': { readonly target: Target; readonly delayMs: number }
  }
}

export const slowDisk: KindOfFault<'slow-disk'> = {
  group: 'disk',
  strikes: 'nodes',
  fields: [milliseconds('delayMs', 50)],
  words: {
    en: {
      name: 'Slow disk',
      about: 'Every sync takes longer. Whatever waits for the disk waits with it.',
      begins: '{targets}: the disk is slow',
      ends: 'The disk is as fast as before',
      had: 'The disk of {nodes} was slow',
    },
    'zh-CN': {
      name: '磁盘变慢',
      about: '每次落盘都要更久，等待磁盘的一切也随之等待。',
      begins: '{targets} 的磁盘变慢',
      ends: '磁盘恢复原来的速度',
      had: '{nodes} 的磁盘变慢',
    },
  },
  strain: ({ delayMs }) => ({ lateMs: delayMs }),
  draw: ({ chance, node }) => ({ target: node(), delayMs: chance.integer(5, 200) }),
  uphold(node, { actuator, lasting }) {
    const delayMs = lasting('slow-disk', node).reduce((sum, fault) => sum + fault.delayMs, 0)
    actuator.ailDisk(node, { syncDelayUs: Math.round(delayMs * 1000) })
  },
  effect: sickTime,
}
