/** User-facing text for disk faults and disk protection. */
import type { DiskProtection } from '../disk/protection.ts'
import { sentence, type Sentence, type Words } from '../model/sentence.ts'

/** A short description of each disk protection. */
export function protectionSentences({ checks, mirrored, scrubMs }: DiskProtection): Sentence[] {
  return [
    sentence(`disk.checks.${checks}`),
    ...(mirrored.length === 0 ? [] : [sentence('disk.mirrored', { nodes: mirrored.join(', ') })]),
    ...(scrubMs === null ? [] : [sentence('disk.scrubbing', { ms: scrubMs })]),
  ]
}

export const diskWords: Words = {
  en: {
    'disk.title': 'Disks',
    'disk.checks.none': 'no checksums',
    'disk.checks.checksums': 'checksums',
    'disk.checks.ledger': 'checksums, write ledger',
    'disk.mirrored': 'mirrored on {nodes}',
    'disk.scrubbing': 'scrubbed every {ms} ms',
    'disk.full': 'its disk is full',
    'disk.failed': 'a disk write failed',
    'disk.scrubbed': 'scrubbing found corruption on its disk',
  },
  'zh-CN': {
    'disk.title': '磁盘',
    'disk.checks.none': '无校验和',
    'disk.checks.checksums': '校验和',
    'disk.checks.ledger': '校验和与写入台账',
    'disk.mirrored': '{nodes} 有镜像盘',
    'disk.scrubbing': '每 {ms} 毫秒巡检一次',
    'disk.full': '磁盘已满',
    'disk.failed': '磁盘写入失败',
    'disk.scrubbed': '巡检发现磁盘损坏',
  },
}
