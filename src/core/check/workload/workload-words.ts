import type { Words } from '../../model/sentence.ts'

/** The messages of the workload checkers. */
export const workloadWords: Words = {
  en: {
    'workload.the-lock': 'the lock',
    'workload.the-set': 'the set',
    'workload.the-counter': 'the counter',
    'workload.the-queue': 'the queue',
    'workload.the-log': 'the log',
    'check.assumption.no-order':
      'Not decided: no order-independent anomaly was found, and the history has no real-time order.',
    'set.ok':
      'No acknowledged addition was lost: {acknowledged} acknowledged, {neverRead} of them never read afterwards.',
    'set.ok-stale':
      'No acknowledged addition was lost: {acknowledged} acknowledged, {neverRead} of them never read afterwards; {stale} were missing from a stale read and appeared later.',
    'set.unread': 'Not decided: the set was never read.',
    'set.lost':
      'Lost write: the addition of {element} to {key} was acknowledged to {writer} at {time2}, but is missing from the read by {reader} at {time} and from every later read.',
    'set.stale':
      'Stale read: {reader} read {key} at {time} without {element}, which had been acknowledged to {writer} at {time2}.',
    'set.flickered':
      'Non-monotonic read: {reader} read {key} at {time} without {element}, which {other} had already read by {time2}.',
    'set.gone':
      '{element} vanished from {key}: {other} had read it by {time2}, but {reader} no longer found it at {time}.',
    'set.unexpected': '{reader} found {element} in {key} at {time}, but it had not been added by then.',
    'set.duplicate': '{reader} found {element} {count} times in {key} at {time}.',
    'counter.unread': 'Not decided: the counter was never read.',
    'counter.ok':
      'No increment was lost: {acknowledged} acknowledged, {reads} {reads:read|reads} within bounds.',
    'counter.lost':
      'Lost write: given the increments acknowledged by {time}, {key} is at least {low}, but {reader} read {found}: {off} is missing.',
    'counter.stale':
      'Stale read: given the increments acknowledged by {time}, {key} is at least {low}, but {reader} read {found}: {off} is missing.',
    'counter.extra':
      '{reader} read {found} from {key} at {time}, {off} above the possible range ({low} to {high}): a decrement is missing or an increment was applied too often.',
    'counter.apart':
      '{reader} read {found} from {key} at {time}, after all updates: the acknowledged ones add up to {sum}, and no subset of the {count} with unknown outcome gives {found}.',
    'counter.too-large':
      'Not decided: the amounts add up to {sizes}, which is too large for exact arithmetic.',
    'queue.ok':
      'No element was lost: {acknowledged} {acknowledged:element|elements} acknowledged, {dequeued} dequeued ({recovered} from enqueues with unknown outcome, {duplicated} duplicated), {left} never dequeued and possibly still queued.',
    'queue.not-drained':
      'Not decided: {left} acknowledged {left:element|elements} {left:was|were} never dequeued, and the queue may not have been drained.',
    'queue.lost':
      '{value} was lost from {key}: its enqueue was acknowledged to {writer} at {time2}, it was never dequeued, and {reader} found the queue empty at {time}.',
    'queue.unexpected':
      '{reader} dequeued {value} from {key} by {time}, but it had not been enqueued by then.',
    'queue.duplicate':
      '{value} was dequeued {taken} times from {key}, but enqueued {given} {given:time|times}.',
    'unique-ids.ok': 'All {given} {given:identifier|identifiers} {given:is|are} unique.',
    'unique-ids.duplicate': '{id} was issued twice: to {first} at {time} and to {other} at {time2}.',
    'offset-log.ok':
      'The log is complete and was read in order: {topics} {topics:topic|topics}, {acknowledged} messages acknowledged, {polled} polled, {unobserved} at the ends of topics never polled.',
    'offset-log.complete':
      'The log is complete and was read in order: {topics} {topics:topic|topics}, {acknowledged} messages acknowledged, {polled} polled.',
    'offset-log.unobserved':
      'Not decided: {unobserved} of {acknowledged} acknowledged messages {unobserved:was|were} never polled, such as {value} at the end of {key}.',
    'offset-log.lost':
      '{value} was lost from {key}: it was acknowledged to {who} at offset {offset} but never polled, although {other} polled {value2} at the later offset {offset2}.',
    'offset-log.inconsistent':
      'Offset {offset} of {key} holds two messages: {value} for {who} and {value2} for {other}.',
    'offset-log.duplicate':
      '{value} appears twice in {key}: at offset {offset} for {who} and at offset {offset2} for {other}.',
    'offset-log.unexpected': '{reader} polled {value} from {key}, but it was never sent, or its send failed.',
    'offset-log.poll-back':
      'Non-monotonic poll of {key}: {other} polled {value2} at offset {offset2} after {value} at offset {offset}.',
    'offset-log.poll-skip':
      '{other} skipped messages of {key}: after {value} at offset {offset} it polled {value2} at offset {offset2}, missing {value3} at offset {offset3}.',
    'offset-log.send-back':
      'The messages of {other} are out of order in {key}: {value2} was sent after {value}, but its offset {offset2} is not greater than {offset}.',
    'bank.sheets-ok':
      'All {readings} {readings:read|reads} show the same {accounts} {accounts:account|accounts} with a total of {total} and no negative balance.',
    'bank.missing': 'The read by {reader} at {time} has no balance for {account}.',
    'bank.foreign': 'The read by {reader} at {time} has a balance for the unknown account {account}.',
    'long-fork.ok':
      'No long fork: the {reads} {reads:read|reads} of {groups} {groups:group|groups} observed the writes in compatible orders.',
    'long-fork.fork':
      'Long fork: {first} observed the write to {key} but not to {key2}, and {other} observed the write to {key2} but not to {key}.',
    'long-fork.two-values':
      'Not decided: {first} read {value} from {key} and {other} read {value2}, but this check requires each key to be written once.',
    'mutual-exclusion.ok': 'No lock had two holders at once (grants: {holds}).',
    'mutual-exclusion.overlap':
      'Two processes held {key} at once: {other} acquired it at {time}, but {first} had held it since {time2} and began to release it only at {time3}.',
    'mutual-exclusion.kept':
      'Two processes held {key} at once: {other} acquired it at {time}, but {first} had held it since {time2} and never released it.',
    'fencing.ok':
      'Fencing held: {grants} {grants:grant|grants} with increasing tokens, {uses} {uses:use|uses} accepted in token order; {overlaps} {overlaps:grant|grants} overlapped an earlier holder.',
    'fencing.use-late':
      'A stale fencing token was accepted for {key}: {other} used token {token2} at {time2}, after the newer token {token} of {first} had been accepted by {time}.',
    'fencing.token-twice':
      'Token {token} of {key} was issued twice: to {first} at {time} and to {other} at {time2}.',
    'fencing.token-fell':
      'The tokens of {key} are not increasing: {other} requested the lock at {time2} and got {token2}, after {first} had got {token} by {time}.',
  },
  'zh-CN': {
    'workload.the-lock': '该锁',
    'workload.the-set': '该集合',
    'workload.the-counter': '该计数器',
    'workload.the-queue': '该队列',
    'workload.the-log': '该日志',
    'check.assumption.no-order': '未能判定：没有发现与顺序无关的异常，而该历史没有实时顺序。',
    'set.ok': '没有丢失任何已确认的添加：共确认 {acknowledged} 个，其中 {neverRead} 个此后从未被读取。',
    'set.ok-stale':
      '没有丢失任何已确认的添加：共确认 {acknowledged} 个，其中 {neverRead} 个此后从未被读取；有 {stale} 个曾在较晚开始的读取中缺失，之后又出现。',
    'set.unread': '未能判定：该集合从未被读取。',
    'set.lost':
      '写入丢失：向 {key} 添加 {element} 已在 {time2} 向 {writer} 确认，但 {reader} 在 {time} 的读取以及之后的所有读取中都没有它。',
    'set.stale':
      '陈旧读：{reader} 在 {time} 读取 {key} 时没有看到 {element}，而它在 {time2} 已向 {writer} 确认。',
    'set.flickered':
      '非单调读：{reader} 在 {time} 读取 {key} 时没有看到 {element}，而 {other} 在 {time2} 之前已读到它。',
    'set.gone':
      '{element} 从 {key} 中消失了：{other} 在 {time2} 之前已读到它，{reader} 在 {time} 却找不到它。',
    'set.unexpected': '{reader} 在 {time} 从 {key} 中读到 {element}，但它当时尚未被添加。',
    'set.duplicate': '{reader} 在 {time} 从 {key} 中读到 {element} 共 {count} 次。',
    'counter.unread': '未能判定：该计数器从未被读取。',
    'counter.ok': '没有丢失任何增量：共确认 {acknowledged} 次，{reads} 次读取都在界限之内。',
    'counter.lost':
      '写入丢失：根据截至 {time} 已确认的增量，{key} 至少为 {low}，但 {reader} 读到 {found}，少了 {off}。',
    'counter.stale':
      '陈旧读：根据截至 {time} 已确认的增量，{key} 至少为 {low}，但 {reader} 读到 {found}，少了 {off}。',
    'counter.extra':
      '{reader} 在 {time} 从 {key} 读到 {found}，比可能的范围（{low} 到 {high}）多 {off}：缺少了某次递减，或某次递增被多次应用。',
    'counter.apart':
      '{reader} 在所有修改之后于 {time} 从 {key} 读到 {found}：已确认的修改合计为 {sum}，而在 {count} 个结果未知的修改中无论怎样取舍都得不到 {found}。',
    'counter.too-large': '未能判定：各数额合计达 {sizes}，过大而无法精确计数。',
    'queue.ok':
      '没有丢失：共确认 {acknowledged} 个元素，取出 {dequeued} 个（其中 {recovered} 个入队结果未知，{duplicated} 个被多次取出），{left} 个从未被取出，可能仍在队列中。',
    'queue.not-drained': '未能判定：有 {left} 个已确认的元素从未被取出，且不知道队列最后是否为空。',
    'queue.lost':
      '{key} 丢失了 {value}：它的入队在 {time2} 已向 {writer} 确认，它从未出队，而 {reader} 在 {time} 发现队列为空。',
    'queue.unexpected': '{reader} 在 {time} 之前从 {key} 取出 {value}，而它当时尚未入队。',
    'queue.duplicate': '{value} 从 {key} 出队 {taken} 次，而它只入队 {given} 次。',
    'unique-ids.ok': '全部 {given} 个标识互不相同。',
    'unique-ids.duplicate': '{id} 被发放了两次：在 {time} 给 {first}，在 {time2} 给 {other}。',
    'offset-log.ok':
      '日志完整且按顺序被读取：{topics} 个主题，确认 {acknowledged} 条消息，轮询到 {polled} 条，主题末尾有 {unobserved} 条从未被轮询。',
    'offset-log.complete':
      '日志完整且按顺序读取：共 {topics} 个主题，确认 {acknowledged} 条消息，拉取 {polled} 条。',
    'offset-log.unobserved':
      '未能判定：{acknowledged} 条已确认的消息中有 {unobserved} 条从未被拉取，例如 {key} 末尾的 {value}。',
    'offset-log.lost':
      '{key} 丢失了 {value}：它已在偏移量 {offset} 向 {who} 确认，却从未被轮询到，而 {other} 在更大的偏移量 {offset2} 轮询到了 {value2}。',
    'offset-log.inconsistent':
      '{key} 的偏移量 {offset} 上有两条消息：{who} 看到 {value}，{other} 看到 {value2}。',
    'offset-log.duplicate':
      '{value} 在 {key} 中出现两次：{who} 见于偏移量 {offset}，{other} 见于偏移量 {offset2}。',
    'offset-log.unexpected': '{reader} 从 {key} 轮询到 {value}，但它从未被发送，或发送已失败。',
    'offset-log.poll-back':
      '{key} 发生非单调轮询：{other} 在偏移量 {offset} 的 {value} 之后轮询到偏移量 {offset2} 的 {value2}。',
    'offset-log.poll-skip':
      '{other} 漏读了 {key} 的消息：在偏移量 {offset} 的 {value} 之后，它轮询到偏移量 {offset2} 的 {value2}，跳过了偏移量 {offset3} 的 {value3}。',
    'offset-log.send-back':
      '{other} 的消息在 {key} 中顺序不对：{value2} 在 {value} 之后发送，却得到偏移量 {offset2}，不大于 {offset}。',
    'bank.sheets-ok': '全部 {readings} 次读取都显示同样的 {accounts} 个账户，合计 {total}，没有负数。',
    'bank.missing': '{reader} 在 {time} 没有读到 {account} 的余额。',
    'bank.foreign': '{reader} 在 {time} 读到 {account} 的余额，而此前没有这个账户。',
    'long-fork.ok': '没有长分叉：{groups} 组的 {reads} 次读取观察到的写入顺序互相兼容。',
    'long-fork.fork':
      '长分叉：{first} 看到 {key} 已写入而 {key2} 尚未写入，{other} 看到 {key2} 已写入而 {key} 尚未写入。',
    'long-fork.two-values':
      '未能判定：{first} 在 {key} 中看到 {value}，{other} 看到 {value2}，但每个键只应写入一次。',
    'mutual-exclusion.ok': '没有任何锁同时有两个持有者：共授予 {holds} 次。',
    'mutual-exclusion.overlap':
      '两个进程同时持有 {key}：{other} 在 {time} 获得它，而 {first} 自 {time2} 起持有，直到 {time3} 才请求释放。',
    'mutual-exclusion.kept':
      '两个进程同时持有 {key}：{other} 在 {time} 获得它，而 {first} 自 {time2} 起持有，从未释放。',
    'fencing.ok':
      '防护令牌有效：授予 {grants} 次，令牌递增；{uses} 次使用按令牌顺序被接受；有 {overlaps} 次持有开始时另一方仍在持有。',
    'fencing.use-late':
      '{key} 接受了过期的防护令牌：{other} 在 {time2} 使用令牌 {token2}，而 {first} 更新的令牌 {token} 已在 {time} 之前被接受。',
    'fencing.token-twice': '{key} 的令牌 {token} 被发放两次：在 {time} 给 {first}，在 {time2} 给 {other}。',
    'fencing.token-fell':
      '{key} 的令牌没有递增：{other} 在 {time2} 请求并得到 {token2}，而 {first} 在 {time} 之前已得到 {token}。',
  },
}
