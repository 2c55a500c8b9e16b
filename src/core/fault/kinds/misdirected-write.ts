import { discovery, disksHarmed, harmRows, picked, type Discovery } from './harming.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The last row of a table lands on another one, too. */
    'misdirected-write': { readonly target: Target; readonly found?: Discovery }
  }
}

export const misdirectedWrite: KindOfFault<'misdirected-write'> = {
  group: 'disk',
  strikes: 'nodes',
  absence: 'for good',
  damage: { noticedBy: 'checksums', sparesMirror: true },
  fields: [discovery],
  words: {
    en: {
      name: 'Misdirected write',
      about:
        'A row lands in the place of another one, checksum and all. Only a checksum that covers the place shows it.',
      begins: '{targets}: a write lands in the wrong place',
      ends: 'Writes land where they belong',
      had: 'A write of {nodes} went astray',
    },
    'zh-CN': {
      name: '错位写入',
      about: '一行数据连同校验和落在了另一行的位置上。只有把位置也算进去的校验和才能发现。',
      begins: '{targets} 的一次写入落错了位置',
      ends: '写入落在正确的位置',
      had: '{nodes} 的一次写入落错了位置',
    },
  },
  draw: ({ node }) => ({ target: node() }),
  begin(active, node, scene) {
    const luck = scene.luck()
    harmRows(active, node, scene, (medium) => {
      const rows = medium.rows()
      const lastOf = new Map(rows.map((row) => [row.table, row]))
      const hit = picked(
        rows.filter((row) => lastOf.get(row.table) !== row),
        luck,
      )
      if (hit !== undefined) medium.put({ ...lastOf.get(hit.table)!, key: hit.key })
    })
  },
  effect: disksHarmed,
}
