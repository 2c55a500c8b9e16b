import { ailing } from './ailing.ts'
import { sickTime } from './sick-time.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** When the fault ends the node comes back with its disk as it was when the fault began. */
    rollback: { readonly target: Target }
  }
}

const uphold = ailing('rollback', 'isBackedUp')

export const rollback: KindOfFault<'rollback'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  damage: { noticedBy: 'ledger', sparesMirror: false },
  words: {
    en: {
      name: "Yesterday's disk",
      about:
        'When this ends the node restarts with its disk as it was when this began: somebody put a backup in its place.',
      begins: '{targets}: a backup is made of the disk',
      ends: 'The node comes back with its backup',
      had: '{nodes} came back with an old disk',
    },
    'zh-CN': {
      name: '昨天的磁盘',
      about: '结束时节点重新启动，磁盘回到本故障开始时的样子：有人换上了备份。',
      begins: '{targets} 的磁盘被备份',
      ends: '节点带着备份回来',
      had: '{nodes} 带着旧磁盘回来',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  uphold,
  end(_, node, scene) {
    uphold(node, scene)
    scene.actuator.crash(node, false, () => undefined)
    scene.release(node)
  },
  effect: sickTime,
}
