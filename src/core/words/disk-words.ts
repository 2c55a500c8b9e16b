import type { DiskProtection } from '../disk/protection.ts'
import type { DamageCount } from '../measure/damage-count.ts'
import { sentence, type Sentence, type Words } from '../model/sentence.ts'

/** What guards the disks, a few words for each thing. */
export function protectionSentences({ checks, mirrored, scrubMs }: DiskProtection): Sentence[] {
  return [
    sentence(`disk.checks.${checks}`),
    ...(mirrored.length === 0 ? [] : [sentence('disk.mirrored', { nodes: mirrored.join(', ') })]),
    ...(scrubMs === null ? [] : [sentence('disk.scrubbing', { ms: scrubMs })]),
  ]
}

/** What became of the damage of a run, the worst first. */
export function damageSentences(damage: DamageCount | undefined): Sentence[] {
  if (damage === undefined) return []
  return (['unnoticed', 'unrepaired', 'repaired', 'mirrored'] as const)
    .filter((fate) => damage[fate] > 0)
    .map((fate) => sentence(`disk.rows.${fate}`, { count: damage[fate] }))
}

export const diskWords: Words = {
  en: {
    'disk.title': 'Disks',
    'disk.checks.none': 'no checks',
    'disk.checks.checksums': 'checksums',
    'disk.checks.ledger': 'checksums, ledger',
    'disk.mirrored': 'a mirror under {nodes}',
    'disk.scrubbing': 'scrubbed every {ms} ms',
    'disk.full': 'its disk is full',
    'disk.failed': 'a write to its disk has failed',
    'disk.scrubbed': 'scrubbing has found damage on its disk',
    'disk.rows.unnoticed':
      '{count} {count:row|rows} on disk {count:was|were} wrong or gone, and no node noticed.',
    'disk.rows.unrepaired': '{count} damaged {count:row|rows} {count:was|were} noticed and never repaired.',
    'disk.rows.repaired': '{count} damaged {count:row|rows} {count:was|were} noticed and repaired.',
    'disk.rows.mirrored':
      '{count} damaged {count:row|rows} {count:was|were} noticed and taken from a mirror.',
    'disk.stayedDamaged': 'the damage stayed without any wrong answer',
  },
  'zh-CN': {
    'disk.title': '磁盘',
    'disk.checks.none': '不校验',
    'disk.checks.checksums': '校验和',
    'disk.checks.ledger': '校验和与台账',
    'disk.mirrored': '{nodes} 有镜像盘',
    'disk.scrubbing': '每 {ms} 毫秒巡检一次',
    'disk.full': '磁盘已满',
    'disk.failed': '磁盘写入失败',
    'disk.scrubbed': '巡检发现磁盘损坏',
    'disk.rows.unnoticed': '磁盘上有 {count} 行出错或丢失，没有节点察觉。',
    'disk.rows.unrepaired': '有 {count} 行损坏被发现，但始终没有修复。',
    'disk.rows.repaired': '有 {count} 行损坏被发现并得到修复。',
    'disk.rows.mirrored': '有 {count} 行损坏被发现，并从镜像盘取回。',
    'disk.stayedDamaged': '没有错误的答复，但损坏没有修复',
  },
}
