import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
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
      'tokens increase, and the resource rejects older ones',
      'a token did not increase, or the resource accepted an older one',
    ],
    'zh-CN': ['防护令牌单调性', '令牌递增，且资源拒绝较旧的令牌', '令牌没有递增，或资源接受了较旧的令牌'],
  },
  L4: {
    en: ['Deadlock Freedom', 'a silent session expires in time', 'a silent session did not expire in time'],
    'zh-CN': ['无死锁', '静默的会话按时过期', '静默的会话没有按时过期'],
  },
  L5: {
    en: [
      'Lease Validity',
      'a holder that checks its lease stops before it expires',
      'a holder kept working after its lease had expired',
    ],
    'zh-CN': ['租约有效性', '检查租约的持有者在租约过期前停止工作', '持有者在租约过期后仍继续工作'],
  },
  'CL-Expiry': {
    en: ['Session Lease Safety', 'a session never expires early', 'a session expired early'],
    'zh-CN': ['会话租约安全性', '会话从不提前过期', '会话提前过期'],
  },
  'CL-Log': {
    en: [
      'Replicated Grant',
      'a grant is announced only after it is in the log',
      'a grant was announced before it was in the log',
    ],
    'zh-CN': ['授予先复制', '授予写入日志之后才通知', '授予尚未写入日志就通知了'],
  },
}
