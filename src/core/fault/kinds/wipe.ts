import { downTime } from './down-time.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    wipe: { readonly target: Target }
  }
}

export const wipe: KindOfFault<'wipe'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'while it lasts',
  keepsDown: true,
  words: {
    en: {
      name: 'Wipe',
      about: 'The process ends and its disk is emptied: it comes back knowing nothing.',
      begins: '{targets}: crashed on purpose, disk emptied',
      ends: 'The wiped node may start again',
      had: '{nodes} lost the disk',
    },
    'zh-CN': {
      name: '清空磁盘',
      about: '进程终止且磁盘被清空：它回来时什么都不记得。',
      begins: '{targets} 被人为宕机，磁盘已清空',
      ends: '被清空的节点可以重新启动',
      had: '{nodes} 丢失了磁盘',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin(active, node, { actuator, died }) {
    actuator.crash(node, true, (writes) => {
      active.writesLost += writes
      died(node)
    })
  },
  end: (_, node, { release }) => release(node),
  effect: downTime,
}
