/** The name, definition and violation text of every check that is not a protocol's invariant. */
import type { PropertyTable } from '../model/property-words.ts'

export const checkProperties: PropertyTable = {
  linearizable: {
    en: [
      'Linearizability',
      'every operation appears to take effect atomically between its invocation and its response',
      'no order of the operations explains their results and respects real time',
    ],
    'zh-CN': [
      '线性一致性',
      '每个操作都像是在调用与响应之间的某一时刻原子地生效',
      '不存在既能解释各操作结果又符合实时顺序的排列',
    ],
  },
  sequential: {
    en: [
      'Sequential consistency',
      "all operations appear in one order that respects each process's own order",
      "no order of the operations explains their results and respects each process's order",
    ],
    'zh-CN': [
      '顺序一致性',
      '所有操作可排成一个符合各进程自身顺序的序列',
      '不存在既能解释各操作结果又符合各进程顺序的排列',
    ],
  },
  liveness: {
    en: [
      'Liveness',
      'service resumes within the recovery bound after every tolerated fault',
      'service did not resume within the recovery bound',
    ],
    'zh-CN': ['活性', '每次可容忍的故障之后，服务都在恢复时限内恢复', '服务没有在恢复时限内恢复'],
  },
  'durable-before-send': {
    en: [
      'Write-ahead rule',
      'state is durable before a message that depends on it is sent',
      'a message was sent before the state that it depends on was durable',
    ],
    'zh-CN': ['预写规则', '状态先持久化，再发送依赖它的消息', '消息在其依赖的状态持久化之前就发出了'],
  },
  set: {
    en: [
      'Set integrity',
      'every acknowledged addition is kept, and nothing else appears',
      "the set's contents do not match its additions",
    ],
    'zh-CN': ['集合完整性', '每次已确认的添加都被保留，且不出现其他元素', '集合的内容与添加操作不符'],
  },
  fresh: {
    en: [
      'Read freshness',
      'a read contains every addition acknowledged before it began',
      'a read did not reflect the additions acknowledged before it began',
    ],
    'zh-CN': ['读新鲜度', '读操作包含其开始前已确认的所有添加', '读操作没有反映其开始前已确认的添加'],
  },
  'or-set': {
    en: [
      'Observed-remove set semantics',
      'an element stays until a removal that observed it',
      "the set's contents do not match its additions and removals",
    ],
    'zh-CN': [
      '观察删除集合语义',
      '元素一直保留，直到被观察到它的删除操作移除',
      '集合的内容与添加、删除操作不符',
    ],
  },
  counter: {
    en: [
      'Counter integrity',
      'every acknowledged increment counts exactly once',
      'a read does not match the increments',
    ],
    'zh-CN': ['计数器完整性', '每次已确认的递增恰好计入一次', '读到的值与递增操作不符'],
  },
  log: {
    en: [
      'Log integrity',
      'every acknowledged entry appears once and in order',
      'entries were lost, duplicated, reordered or never appended',
    ],
    'zh-CN': ['日志完整性', '每个已确认的条目恰好出现一次且顺序正确', '条目丢失、重复、乱序或从未被追加'],
  },
  siblings: {
    en: [
      'Write preservation',
      'a write disappears only when a client that read it overwrites it',
      'the final versions do not match the acknowledged writes',
    ],
    'zh-CN': ['写入保留', '写入只有被读到过它的客户端覆盖才会消失', '最终的版本与已确认的写入不符'],
  },
  agreement: {
    en: [
      'Consensus',
      'all clients learn the same proposed value for each decree',
      'clients learned different values, or one that was never proposed',
    ],
    'zh-CN': [
      '共识',
      '对每个决议，所有客户端得知同一个被提议过的值',
      '客户端得知了不同的值，或无人提议过的值',
    ],
  },
  converged: {
    en: [
      'Convergence',
      'all replicas are equal once updates stop',
      'replicas still differed after updates had stopped',
    ],
    'zh-CN': ['收敛性', '更新停止后所有副本相同', '更新停止后副本仍不相同'],
  },
  bank: {
    en: [
      'Bank invariant',
      'transfers neither create nor destroy money',
      'the balances do not match the transfers',
    ],
    'zh-CN': ['银行不变式', '转账不会凭空产生或丢失金额', '余额与转账不符'],
  },
  'bank-order': {
    en: [
      'Transfer serializability',
      'one order of the transfers explains every balance read',
      'no order of the transfers explains the balances read',
    ],
    'zh-CN': ['转账可串行化', '存在一个能解释所有余额读数的转账顺序', '不存在能解释所有余额读数的转账顺序'],
  },
  'total-queue': {
    en: [
      'At-least-once delivery',
      'every acknowledged element is dequeued, and only enqueued ones are',
      'an element was lost, or dequeued without being enqueued',
    ],
    'zh-CN': ['至少一次交付', '每个已确认的元素都出队，且只有入队过的元素出队', '元素丢失，或未入队就出队'],
  },
  'exactly-once': {
    en: [
      'Exactly-once delivery',
      'every acknowledged element is delivered exactly once',
      'an element was duplicated, lost or never sent',
    ],
    'zh-CN': ['恰好一次交付', '每个已确认的元素恰好交付一次', '元素重复、丢失或从未被发送'],
  },
  'mutual-exclusion': {
    en: [
      'Mutual exclusion',
      'a lock has at most one holder at a time',
      'two processes held a lock at the same time',
    ],
    'zh-CN': ['互斥', '同一时刻锁至多有一个持有者', '两个进程同时持有锁'],
  },
  'unique-ids': {
    en: ['Identifier uniqueness', 'no identifier is issued twice', 'an identifier was issued twice'],
    'zh-CN': ['标识符唯一性', '标识符从不重复发放', '标识符被重复发放'],
  },
  echo: {
    en: [
      'Echo',
      'every request is answered with its own text',
      'a request was not answered with its own text',
    ],
    'zh-CN': ['回显', '每个请求都得到与其相同的回复', '有请求没有得到与其相同的回复'],
  },
  'committed-offsets': {
    en: [
      'Committed-offset safety',
      'a consumer that starts at a committed offset skips no uncommitted message',
      'a committed offset skips an uncommitted message',
    ],
    'zh-CN': [
      '已提交偏移量安全性',
      '从已提交偏移量开始的消费者不会跳过未提交的消息',
      '已提交偏移量跳过了未提交的消息',
    ],
  },
  'ok-fraction': {
    en: [
      'Success requirement',
      'the required share of operations succeeds, and each kind at least once',
      'too few operations succeeded',
    ],
    'zh-CN': ['成功率要求', '成功的操作达到要求的比例，且每种操作至少成功一次', '成功的操作太少'],
  },
  'long-fork': {
    en: [
      'Long-fork freedom',
      'all readers observe independent writes in the same order',
      'readers observed writes in incompatible orders',
    ],
    'zh-CN': ['无长分叉', '所有读者以相同的顺序观察到相互独立的写入', '读者观察到的写入顺序互相矛盾'],
  },
  transactions: {
    en: [
      'Transaction isolation',
      'the history has no anomaly that the chosen isolation level forbids',
      'the history has an anomaly that the chosen isolation level forbids',
    ],
    'zh-CN': ['事务隔离', '历史中没有所选隔离级别禁止的异常', '历史中存在所选隔离级别禁止的异常'],
  },
  'read-committed': {
    en: [
      'Read committed',
      'transactions read only committed writes, consistent with one commit order',
      'no order of committed writes explains the reads',
    ],
    'zh-CN': [
      '读已提交',
      '事务只读取已提交的写入，且符合同一个提交顺序',
      '不存在能解释各次读取的已提交写入顺序',
    ],
  },
  'read-atomic': {
    en: [
      'Read atomic',
      "a transaction observes all of another's writes or none",
      'the reads cannot be explained by whole committed transactions',
    ],
    'zh-CN': [
      '读原子',
      '事务要么看到另一事务的全部写入，要么全都看不到',
      '各次读取无法用完整的已提交事务来解释',
    ],
  },
  'item-cut-isolation': {
    en: [
      'Item cut isolation',
      'repeated reads of a key in one transaction return the same version',
      'a transaction did not read one version of a key',
    ],
    'zh-CN': ['数据项切面隔离', '同一事务多次读取一个键得到相同的版本', '事务读到的不是键的同一个版本'],
  },
  causal: {
    en: [
      'Causal consistency',
      'an operation observes everything that causally precedes it',
      'the reads contradict the causal order',
    ],
    'zh-CN': ['因果一致性', '操作能观察到因果上先于它的一切', '读取结果与因果顺序矛盾'],
  },
  prefix: {
    en: [
      'Prefix consistency',
      'every transaction observes a prefix of one commit order',
      'there is no commit order of which every transaction observed a prefix',
    ],
    'zh-CN': [
      '前缀一致性',
      '每个事务都观察到同一提交顺序的一个前缀',
      '不存在使每个事务都观察到其前缀的提交顺序',
    ],
  },
  'snapshot-isolation': {
    en: [
      'Snapshot isolation',
      'transactions read from a snapshot, and concurrent ones never write the same key',
      'no choice of snapshots explains the reads without a write conflict',
    ],
    'zh-CN': [
      '快照隔离',
      '事务从快照读取，且并发事务不写同一个键',
      '不存在既能解释各次读取又没有写冲突的快照',
    ],
  },
  serializable: {
    en: [
      'Serializability',
      'transactions appear to run one at a time',
      'no serial order of the transactions explains their results',
    ],
    'zh-CN': ['可串行化', '事务像是逐个执行的', '不存在能解释各事务结果的串行顺序'],
  },
  'strict-serializable': {
    en: [
      'Strict serializability',
      'transactions appear to run one at a time, in an order that respects real time',
      'no serial order of the transactions explains their results and respects real time',
    ],
    'zh-CN': [
      '严格可串行化',
      '事务像是逐个执行的，且顺序符合实时顺序',
      '不存在既能解释各事务结果又符合实时顺序的串行顺序',
    ],
  },
  'read-your-writes': {
    en: [
      'Read your writes',
      'a process observes its own earlier writes',
      'a read did not reflect an earlier write of the same process',
    ],
    'zh-CN': ['读己之写', '进程能观察到自己之前的写入', '读操作没有反映同一进程之前的写入'],
  },
  'monotonic-reads': {
    en: [
      'Monotonic reads',
      'a process never reads an older state than it has read before',
      "a process's reads do not follow the order of the writes",
    ],
    'zh-CN': ['单调读', '进程不会读到比之前所读更旧的状态', '进程的读取不符合写入的顺序'],
  },
  'monotonic-writes': {
    en: [
      'Monotonic writes',
      "a process's writes are observed in the order in which it issued them",
      "the reads contradict the order of a process's writes",
    ],
    'zh-CN': ['单调写', '进程的写入按其发出的顺序被观察到', '读取结果与某个进程的写入顺序矛盾'],
  },
  'writes-follow-reads': {
    en: [
      'Writes follow reads',
      'a write is ordered after the writes that its process had read',
      'a write was observed without a write that its process had read',
    ],
    'zh-CN': [
      '写跟随读',
      '写入排在其进程之前读到的写入之后',
      '观察到了某次写入，却没有观察到其进程之前读到的写入',
    ],
  },
}
