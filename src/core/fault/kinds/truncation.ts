import { disksHarmed, cutPower } from './harming.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The node restarts, and that share of its file is gone. */
    truncation: { readonly target: Target; readonly share: number }
  }
}

export const truncation: KindOfFault<'truncation'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  damage: { noticedBy: 'ledger', sparesMirror: true },
  fields: [{ kind: 'number', name: 'share', unit: 'share', min: 0, max: 1, usual: 0.3, otherwise: 0.3 }],
  words: {
    en: {
      name: 'Truncation',
      about:
        'The node restarts, and the end of its file is gone. The checksums of what is left say nothing of it.',
      begins: '{targets}: the end of the file is cut off',
      ends: 'No more files are cut off',
      had: 'The file of {nodes} was cut off',
      more: { 'fault.field.share': 'Share that is lost' },
    },
    'zh-CN': {
      name: '文件截断',
      about: '节点重新启动，文件的末尾不见了。剩余内容的校验和对此一无所知。',
      begins: '{targets} 的文件末尾被截掉',
      ends: '不再有文件被截断',
      had: '{nodes} 的文件被截断',
      more: { 'fault.field.share': '丢失的比例' },
    },
  },
  draw: ({ chance, node }) => ({ target: node(), share: chance.pick([0.05, 0.2, 0.5, 1]) }),
  begin: (active, node, scene) => cutPower(active, node, scene, (medium) => medium.cut(active.fault.share)),
  effect: disksHarmed,
}
