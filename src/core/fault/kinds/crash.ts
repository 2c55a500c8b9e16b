import { downTime } from './down-time.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    crash: { readonly target: Target }
  }
}

export const crash: KindOfFault<'crash'> = {
  group: 'node',
  strikes: 'nodes',
  absence: 'while it lasts',
  keepsDown: true,
  words: {
    en: {
      name: 'Crash',
      about: 'The process ends at once; what was not yet on its disk is gone. Healing starts it again.',
      begins: '{targets}: crashed on purpose',
      ends: 'The crash is over',
      had: '{nodes} crashed',
    },
    'zh-CN': {
      name: '宕机',
      about: '进程立即终止，尚未落盘的内容丢失；恢复后重新启动。',
      begins: '{targets} 被人为宕机',
      ends: '宕机结束',
      had: '{nodes} 宕机',
    },
  },
  // Now and then everybody at once: what was acknowledged must be on some disk.
  draw: ({ chance, node }) => ({ target: chance.chance(0.1) ? 'all' : node() }),
  begin(active, node, { actuator, died }) {
    actuator.crash(node, false, (writes) => {
      active.writesLost += writes
      died(node)
    })
  },
  end: (_, node, { release }) => release(node),
  effect: downTime,
}
