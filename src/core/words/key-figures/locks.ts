import type { LockNote } from '../../protocol/consensus-lock/messages.ts'
import type { LeaseLockNote } from '../../protocol/lease-lock/messages.ts'
import {
  countFigure,
  duration,
  headlined,
  notesOf,
  type FigureSource,
  type KeyFigure,
  type MeasuredRun,
} from './key-figure.ts'

/** Leases and sessions that expire under their holder, and the fencing tokens that make that harmless. */
export const lockFigures: FigureSource = {
  protocols: ['lease-lock', 'consensus-lock'],
  notes: ['fenced', 'writes', 'spared', 'expired', 'sessionLost'],
  figures: (run) => [...fencing(run), ...lateWrites(run), ...lostSessions(run)],
  words: {
    en: {
      'figure.fenced':
        'The resource rejected {count} {count:request|requests} with a stale fencing token (first: token {token}, after it had seen {highest}).',
      'figure.fenced.clause': 'fencing rejected {count} stale {count:request|requests}',
      'figure.lateWrites':
        'Lock holders sent {count} {count:write|writes} after their lease had expired, up to {time} late.',
      'figure.lateWrites.unfenced':
        'Lock holders sent {count} {count:write|writes} after their lease had expired, up to {time} late: without fencing, two workers can act as the holder at once.',
      'figure.lateWrites.clause': '{count} {count:write|writes} came after the lease had expired',
      'figure.sessions':
        '{count} lock {count:session|sessions} expired; a worker may not know that it has lost its lock, and only fencing at the resource can stop it.',
      'figure.sessions.clause': '{count} lock {count:session|sessions} expired',
    },
    'zh-CN': {
      'figure.fenced':
        '资源拒绝了 {count} 个携带过期防护令牌的请求（首次为令牌 {token}，此前已见过 {highest}）。',
      'figure.fenced.clause': '防护令牌拦截了 {count} 个过期请求',
      'figure.lateWrites': '锁持有者在租约过期后发出了 {count} 次写入，最多晚了 {time}。',
      'figure.lateWrites.unfenced':
        '锁持有者在租约过期后发出了 {count} 次写入，最多晚了 {time}：没有防护令牌，两个工作节点可能同时以持有者身份操作。',
      'figure.lateWrites.clause': '{count} 次写入发生在租约过期之后',
      'figure.sessions':
        '{count} 个锁会话过期；工作节点可能不知道自己已失去锁，只有资源端的防护令牌检查能阻止它。',
      'figure.sessions.clause': '{count} 个锁会话过期',
    },
  },
}

function fencing(run: MeasuredRun): readonly KeyFigure[] {
  const fenced = notesOf<LockNote | LeaseLockNote>(run)('fenced')
  const [first] = fenced
  if (first === undefined) return []
  const { token, highest } = first.note
  const figure = countFigure('fencedRequests', fenced.length, 'figure.fenced', { token, highest })
  return [headlined(figure, 'figure.fenced.clause', first)]
}

function lateWrites(run: MeasuredRun): readonly KeyFigure[] {
  const notes = notesOf<LeaseLockNote>(run)
  const late = notes('writes').filter(({ note }) => note.lateUs > 0)
  if (late.length === 0) return []
  const latest = late.reduce((a, b) => (b.note.lateUs > a.note.lateUs ? b : a))
  const key = run.config['variant'] === 'fencing' ? 'figure.lateWrites' : 'figure.lateWrites.unfenced'
  const figure = countFigure('lateWrites', late.length, key, { time: duration(latest.note.lateUs) })
  return [headlined(figure, 'figure.lateWrites.clause', latest, notes('spared')[0])]
}

function lostSessions(run: MeasuredRun): readonly KeyFigure[] {
  const notes = notesOf<LockNote>(run)
  // Every replica of the lock service reports the same expiry.
  const sessions = new Set(notes('expired').map(({ note }) => note.session))
  if (sessions.size === 0) return []
  const figure = countFigure('expiredSessions', sessions.size, 'figure.sessions')
  return [headlined(figure, 'figure.sessions.clause', notes('expired')[0], notes('sessionLost')[0])]
}
