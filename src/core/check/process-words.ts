/** The text of the verdicts that only runs of external processes have. */
import type { Words } from '../model/sentence.ts'

export const processWords: Words = {
  en: {
    'external.aborted': 'The run was aborted. {reason}',
    'external.noFinalReads':
      'Not decided: no read has succeeded after the quiet period at the end of the run.',
    'story.headline.sameId': 'An identifier was issued twice',
    'story.headline.echo': 'A reply differs from its request',
    'story.headline.tooFew': 'Too few operations succeeded',
    'story.headline.skippingOffset': 'A committed offset skips an uncommitted message',
    'echo.ok': 'All {count} replies repeat their requests.',
    'echo.differs': '{client} sent {sent} and received {received}.',
    'committed-offsets.ok':
      '{count} committed {count:offset|offsets} listed; none skips an uncommitted message.',
    'committed-offsets.okPartly':
      '{count} committed {count:offset|offsets} checked; none skips an uncommitted message. Not checked: {undecided} listed after a poll that did not succeed, which may have committed anything.',
    'committed-offsets.ahead':
      '{client} was told that key {key} is committed up to offset {listed}, but no client had committed more than {committed}. A consumer that starts there skips the message at offset {skipped}.',
    'committed-offsets.uncommitted':
      '{client} was told that key {key} is committed up to offset {listed}, but no client had committed any offset of it. A consumer that starts there skips the message at offset {skipped}.',
    'ok-fraction.ok': '{ok} of {count} operations succeeded.',
    'ok-fraction.okResults':
      '{ok} of {count} operations succeeded, not counting those answered with error 20 or 22.',
    'ok-fraction.results':
      'As in Maelstrom, an operation answered with error 20 or 22 counts as failed here.',
    'ok-fraction.low': '{ok} of {count} operations succeeded, but {percent}% are required.',
    'ok-fraction.never': 'Not decided: no {f} operation succeeded, so the other checks say little.',
    'ok-fraction.first': 'The first that did not succeed: {operation} by {client} ({result}).',
    'external.overloaded':
      'Not decided: the machine was overloaded, which may have caused the following. Run the test again when it is less busy.',
    'converged.unread': 'Not decided: {nodes} {count:was|were} not read after the quiet period.',
    'external.noClient': 'No client has read {node}. Each node needs one: use a concurrency of at least 1n.',
    'external.finalReadFailed': 'The final read of {node} did not succeed: {result}.',
    'external.lostOnAnyNode':
      'As in Maelstrom, only the last read decides what is lost ({lost}); {count} acknowledged additions are missing from at least one node.',
    'external.clientNodes': 'Each client asks one node: {pairs}.',
    'external.never-written':
      '{node} read key {key} as {value}, which was never written. A missing key must read as null.',
    'story.headline.unanswered': 'A request was not echoed',
    'echo.unanswered': '{node} did not echo {sent}: {result}.',
    'ok-fraction.deadNodes': 'Not decided: no operation on {nodes} succeeded, even without faults.',
    'offset-log.lost-unseen':
      '{count} acknowledged {count:message|messages} {count:was|were} never polled. For example, {writer} acknowledged {value} at offset {offset} of key {key}, but a final poll of {reader} from offset {from} returned nothing.',
    'converged.nodes': 'The replicas converged: the final reads of {count} {count:node|nodes} agree.',
    'converged.nodeLacks':
      'The replicas did not converge: {node} lacks {count} {count:value|values} that other nodes have ({examples}).',
    'converged.nodeLacksToo': '{node} lacks {count} {count:value|values} ({examples}).',
    'trail.source': '{from} (message type {type})',
    'trail.received': '{node} received {value} from {source} at {time}, but its final read lacks it.',
    'trail.late': '{node} received {value} from {source} only at {time}, after its final read had begun.',
    'trail.killed':
      '{node} received {value} from {source} at {time}, but was killed afterwards, last at {time2}, and lacks it since its restart.',
    'trail.opaque':
      "{value} cannot be followed to {node}: the program's messages do not carry all values as plain numbers.",
    'trail.inFlight':
      '{node} never received {value}. A message that carries it was still in flight at the end.',
    'trail.neverSent': '{node} never received {value}, and no node sent it there. It reached only {holders}.',
    'trail.droppedOnce':
      '{node} never received {value}. {from} sent it once, at {time}, {fate}, and never again.',
    'trail.dropped':
      '{node} never received {value}. All {count} messages that carried it there from {time} on were dropped. {from} sent the last one at {time2}, {fate}.',
    'trail.fate.cut': 'into the partition',
    'trail.fate.loss': 'over a link that lost it',
    'trail.fate.down': 'while {node} was down',
    'trail.fate.stale': 'just before it was killed',
    'trail.fate.hand': 'when an intervention dropped it',
  },
  'zh-CN': {
    'external.aborted': '运行已中止。{reason}',
    'external.noFinalReads': '未能判定：运行末尾的静默期之后还没有读取成功。',
    'story.headline.sameId': '标识符被重复发放',
    'story.headline.echo': '回复与请求不同',
    'story.headline.tooFew': '成功的操作太少',
    'story.headline.skippingOffset': '已提交偏移量跳过了未提交的消息',
    'echo.ok': '全部 {count} 个回复都与请求相同。',
    'echo.differs': '{client} 发送了 {sent}，却收到 {received}。',
    'committed-offsets.ok': '共列出 {count} 个已提交偏移量，均未跳过未提交的消息。',
    'committed-offsets.okPartly':
      '已检查 {count} 个已提交偏移量，均未跳过未提交的消息。另有 {undecided} 个未检查：它们在一次未成功的 poll 之后列出，而该 poll 可能提交了任意偏移量。',
    'committed-offsets.ahead':
      '{client} 得知键 {key} 已提交到偏移量 {listed}，但客户端提交过的最大偏移量是 {committed}。从该处开始的消费者会跳过偏移量 {skipped} 处的消息。',
    'committed-offsets.uncommitted':
      '{client} 得知键 {key} 已提交到偏移量 {listed}，但还没有客户端提交过它的偏移量。从该处开始的消费者会跳过偏移量 {skipped} 处的消息。',
    'ok-fraction.ok': '{count} 个操作中有 {ok} 个成功。',
    'ok-fraction.okResults': '{count} 个操作中有 {ok} 个成功，不含以错误 20 或 22 回复的操作。',
    'ok-fraction.results': '与 Maelstrom 一样，以错误 20 或 22 回复的操作在这里计为失败。',
    'ok-fraction.low': '{count} 个操作中有 {ok} 个成功，但要求达到 {percent}%。',
    'ok-fraction.never': '未能判定：没有任何 {f} 操作成功，因此其他检查的意义有限。',
    'ok-fraction.first': '第一个未成功的操作：{client} 的 {operation}（{result}）。',
    'external.overloaded': '未能判定：本机过载，以下问题可能由此造成。请在本机较空闲时重新测试。',
    'converged.unread': '未能判定：静默期之后没有读取到 {nodes}。',
    'external.noClient': '没有客户端读取 {node}。每个节点都需要一个客户端：并发数至少应为 1n。',
    'external.finalReadFailed': '对 {node} 的最终读取未成功：{result}。',
    'external.lostOnAnyNode':
      '与 Maelstrom 一样，是否丢失只由最后一次读取决定（{lost} 个）；共有 {count} 个已确认的添加在至少一个节点上缺失。',
    'external.clientNodes': '每个客户端只访问一个节点：{pairs}。',
    'external.never-written':
      '{node} 读到键 {key} 的值为 {value}，但该值从未被写入。不存在的键必须读为 null。',
    'story.headline.unanswered': '请求没有得到回显',
    'echo.unanswered': '{node} 没有回显 {sent}：{result}。',
    'ok-fraction.deadNodes': '未能判定：即使没有故障，{nodes} 上也没有任何操作成功。',
    'offset-log.lost-unseen':
      '有 {count} 条已确认的消息从未被拉取。例如，{writer} 确认了键 {key} 偏移量 {offset} 处的 {value}，但从偏移量 {from} 起对 {reader} 的最终拉取没有返回任何消息。',
    'converged.nodes': '副本已收敛：{count} 个节点的最终读取一致。',
    'converged.nodeLacks': '副本没有收敛：{node} 缺少其他节点已有的 {count} 个值（{examples}）。',
    'converged.nodeLacksToo': '{node} 缺少 {count} 个值（{examples}）。',
    'trail.source': '{from}（消息类型 {type}）',
    'trail.received': '{node} 在 {time} 从 {source} 收到了 {value}，但其最终读取中没有它。',
    'trail.late': '{node} 直到 {time} 才从 {source} 收到 {value}，此时最终读取已经开始。',
    'trail.killed':
      '{node} 在 {time} 从 {source} 收到了 {value}，但此后被终止（最后一次在 {time2}），重启后便没有它。',
    'trail.opaque': '无法追踪 {value} 到 {node} 的过程：程序的消息并非都以普通数字携带这些值。',
    'trail.inFlight': '{node} 从未收到 {value}。运行结束时，携带它的消息仍在途。',
    'trail.neverSent': '{node} 从未收到 {value}，也没有节点向它发送过。该值只到达了 {holders}。',
    'trail.droppedOnce': '{node} 从未收到 {value}。{from} 只在 {time} 发送过一次，{fate}，此后再未发送。',
    'trail.dropped':
      '{node} 从未收到 {value}。自 {time} 起携带它发往该节点的 {count} 条消息全部被丢弃。最后一条由 {from} 在 {time2} 发送，{fate}。',
    'trail.fate.cut': '被分区阻断',
    'trail.fate.loss': '在链路上丢失',
    'trail.fate.down': '当时 {node} 已宕机',
    'trail.fate.stale': '随后发送方即被终止',
    'trail.fate.hand': '被干预丢弃',
  },
}
