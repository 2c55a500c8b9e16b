import { ailing } from './ailing.ts'
import { sickTime } from './sick-time.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The disk calls everything safe at once; at the next power cut all that it took since the fault began is gone. */
    'lost-sync': { readonly target: Target }
  }
}

export const lostSync: KindOfFault<'lost-sync'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  damage: { noticedBy: 'ledger', sparesMirror: false },
  words: {
    en: {
      name: 'Lying disk',
      about:
        'The disk says that everything is safe and keeps it in its cache. If the node crashes while this lasts, all that it wrote since is gone.',
      begins: '{targets}: the disk only says that writes are safe',
      ends: 'What the disk had in its cache is really safe',
      had: 'The {count:disk|disks} of {nodes} ignored fsync',
    },
    'zh-CN': {
      name: '撒谎的磁盘',
      about: '磁盘声称一切都已落盘，其实只放在缓存里。如果节点在此期间宕机，此后写入的内容全部丢失。',
      begins: '{targets} 的磁盘只是声称写入已落盘',
      ends: '磁盘缓存里的内容真正落盘了',
      had: '{nodes} 的磁盘忽略了 fsync',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  uphold: ailing('lost-sync', 'isLying'),
  effect: sickTime,
}
