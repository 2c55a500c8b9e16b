import { ailing } from './ailing.ts'
import type { KindOfFault } from './kind-of-fault.ts'
import { sickTime } from './sick-time.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** Every sync fails. */
    'write-error': { readonly target: Target }
  }
}

const uphold = ailing('write-error', 'failsWrites')

export const writeError: KindOfFault<'write-error'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'while it lasts',
  words: {
    en: {
      name: 'Write error',
      about:
        'Every sync ends with an error. The node stops rather than try again: after a failed sync nobody knows what is on the disk.',
      begins: '{targets}: writes to the disk fail',
      ends: 'The disk takes writes again',
      had: 'Writes to the disk of {nodes} failed',
    },
    'zh-CN': {
      name: '写入错误',
      about: '每次落盘都以错误告终。节点选择停止而不是重试：落盘失败之后，谁也不知道磁盘上有什么。',
      begins: '{targets} 的磁盘写入失败',
      ends: '磁盘又能写入了',
      had: '{nodes} 的磁盘写入失败',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  uphold,
  end(_, node, scene) {
    uphold(node, scene)
    scene.release(node)
  },
  effect: sickTime,
}
