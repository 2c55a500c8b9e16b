import { downTime } from './down-time.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    pause: { readonly target: Target }
  }
}

export const pause: KindOfFault<'pause'> = {
  group: 'node',
  strikes: 'nodes',
  absence: 'while it lasts',
  words: {
    en: {
      name: 'Pause',
      about: 'The process stands still and keeps its memory. Healing lets it go on.',
      begins: '{targets}: paused on purpose',
      ends: 'The pause is over',
      had: '{nodes} {count:was|were} paused',
    },
    'zh-CN': {
      name: '暂停',
      about: '进程停住不动，但保留内存；恢复后继续运行。',
      begins: '{targets} 被人为暂停',
      ends: '暂停结束',
      had: '{nodes} 暂停',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin: (_, node, { actuator }) => actuator.pause(node),
  end(_, node, { actuator, lasting }) {
    if (lasting('pause', node).length === 0) actuator.resume(node)
  },
  effect: downTime,
}
