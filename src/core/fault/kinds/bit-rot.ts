import { discovery, disksHarmed, harmRows, picked, type Discovery } from './harming.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** One bit flips: in a row of that table, or of any. */
    'bit-rot': { readonly target: Target; readonly table?: string; readonly found?: Discovery }
  }
}

export const bitRot: KindOfFault<'bit-rot'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  damage: { noticedBy: 'checksums', sparesMirror: true },
  fields: [{ kind: 'table', name: 'table', usual: '', otherwise: null }, discovery],
  words: {
    en: {
      name: 'Bit rot',
      about: 'One bit of one row flips. Without a checksum the node believes the new value.',
      begins: '{targets}: a bit flips on the disk',
      ends: 'No more bits flip',
      had: 'A bit flipped on the disk of {nodes}',
    },
    'zh-CN': {
      name: '位衰减',
      about: '某一行里有一个比特翻转。没有校验和，节点就会相信这个新值。',
      begins: '{targets} 的磁盘上有一个比特翻转',
      ends: '不再有比特翻转',
      had: '{nodes} 的磁盘上有比特翻转',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin(active, node, scene) {
    const [{ table }, luck] = [active.fault, scene.luck()]
    harmRows(active, node, scene, (medium) => {
      const row = picked(
        medium.rows().filter((one) => table === undefined || one.table === table),
        luck,
      )
      if (row !== undefined) medium.put({ ...row, text: flipped(row.text) })
    })
  },
  effect: disksHarmed,
}

/** The lowest bit of the last digit: the worst case, for the text still reads well. */
function flipped(text: string): string {
  const at = Math.max(0, text.search(/\d\D*$/))
  return text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ 1) + text.slice(at + 1)
}
