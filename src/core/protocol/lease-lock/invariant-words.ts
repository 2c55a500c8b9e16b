import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  L1: {
    en: [
      'Lease Exclusivity',
      'a lock server grants one lease at a time',
      'a lock server granted overlapping leases',
    ],
    'zh-CN': ['租约独占性', '锁服务同一时刻只授予一个租约', '锁服务授予了相互重叠的租约'],
  },
  L2: {
    en: [
      'Owner-Only Release',
      'only its holder releases a lock',
      'a lock was released by a node that did not hold it',
    ],
    'zh-CN': ['仅持有者释放', '只有持有者能释放锁', '锁被非持有者释放'],
  },
  L3: {
    en: [
      'Fencing Token Monotonicity',
      'if fencing is enabled, tokens increase, and the resource rejects older ones',
      'a token did not increase, or the resource accepted an older one',
    ],
    'zh-CN': [
      '防护令牌单调性',
      '启用防护时，令牌递增，且资源拒绝较旧的令牌',
      '令牌没有递增，或资源接受了较旧的令牌',
    ],
  },
  L4: {
    en: ['Deadlock Freedom', 'an expired lease blocks nobody', 'an expired lease still blocked the lock'],
    'zh-CN': ['无死锁', '过期的租约不会阻塞任何节点', '过期的租约仍然占用着锁'],
  },
  L5: {
    en: [
      'Lease Validity',
      'a holder that checks its lease stops before it expires',
      'a holder kept working after its lease had expired',
    ],
    'zh-CN': ['租约有效性', '检查租约的持有者在租约过期前停止工作', '持有者在租约过期后仍继续工作'],
  },
}
