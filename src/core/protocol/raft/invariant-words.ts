import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  R1: {
    en: ['Election Safety', 'at most one leader per term', 'two leaders were elected in one term'],
    'zh-CN': ['选举安全性', '每个任期至多一个领导者', '同一任期选出了两个领导者'],
  },
  R2: {
    en: [
      'Leader Append-Only',
      'a leader never overwrites or deletes entries in its log',
      'a leader overwrote or deleted entries in its log',
    ],
    'zh-CN': ['领导者只追加', '领导者从不覆盖或删除自己的日志条目', '领导者覆盖或删除了自己的日志条目'],
  },
  R3: {
    en: [
      'Log Matching',
      "logs that share an entry's index and term are identical up to that entry",
      "two logs share an entry's index and term but differ up to that entry",
    ],
    'zh-CN': [
      '日志匹配',
      '索引和任期相同的条目及其之前的日志完全相同',
      '两份日志含有索引和任期相同的条目，但到该条目为止的内容不同',
    ],
  },
  R4: {
    en: ['Leader Completeness', 'a leader has every committed entry', 'a leader lacked a committed entry'],
    'zh-CN': ['领导者完备性', '领导者拥有所有已提交的条目', '领导者缺少已提交的条目'],
  },
  R5: {
    en: [
      'State Machine Safety',
      'all nodes apply the same committed entries in the same order',
      'a node applied a conflicting, uncommitted or out-of-order entry',
    ],
    'zh-CN': ['状态机安全性', '所有节点按相同顺序应用相同的已提交条目', '节点应用了冲突、未提交或乱序的条目'],
  },
  R6: {
    en: [
      'Commit Monotonicity',
      'the commit index never decreases, and committed entries are never deleted',
      'a commit index decreased or a committed entry was deleted',
    ],
    'zh-CN': ['提交单调性', '提交索引从不减小，已提交的条目从不删除', '提交索引减小，或已提交的条目被删除'],
  },
  R7: {
    en: [
      'Vote Uniqueness',
      'a node votes for at most one candidate per term',
      'a node voted for two candidates in one term',
    ],
    'zh-CN': ['投票唯一性', '每个节点在每个任期至多投给一个候选人', '节点在同一任期投给了两个候选人'],
  },
  R8: {
    en: [
      'Term Monotonicity',
      "a node's term never decreases, even across restarts",
      "a node's term decreased",
    ],
    'zh-CN': ['任期单调性', '节点的任期从不减小，重启后也是如此', '节点的任期减小了'],
  },
  R9: {
    en: [
      'Commit Rule',
      'a leader commits only entries of its own term that are durable on a majority',
      'a leader committed an entry of an older term or without a durable majority',
    ],
    'zh-CN': [
      '提交规则',
      '领导者只提交本任期内已在多数派上持久化的条目',
      '领导者提交了旧任期的条目，或未在多数派上持久化的条目',
    ],
  },
  R10: {
    en: [
      'Log Durability',
      'entries are durable before they are acknowledged',
      'an entry was acknowledged before it was durable',
    ],
    'zh-CN': ['日志持久性', '条目先持久化，再确认', '条目在持久化之前就被确认'],
  },
  R11: {
    en: [
      'Election Restriction',
      'votes go only to candidates whose log is up to date',
      'a node voted for a candidate with an outdated log',
    ],
    'zh-CN': ['选举限制', '只投票给日志足够新的候选人', '节点投票给了日志落后的候选人'],
  },
  R12: {
    en: [
      'Membership Change Safety',
      'one change at a time, by a single voter or through joint consensus',
      'a membership change began too early or changed too many voters',
    ],
    'zh-CN': [
      '成员变更安全性',
      '一次只进行一个变更：变更单个投票者，或经过联合共识',
      '成员变更开始得过早，或一次变更的投票者过多',
    ],
  },
  R13: {
    en: [
      'Read Freshness',
      'a read reflects every write acknowledged before it began',
      'a read missed a write acknowledged before it began',
    ],
    'zh-CN': ['读新鲜度', '读操作反映其开始前已确认的所有写入', '读操作遗漏了其开始前已确认的写入'],
  },
  R14: {
    en: [
      'Leader Lease Safety',
      'no lease read is served after a newer leader has committed',
      'a deposed leader served a lease read',
    ],
    'zh-CN': ['领导者租约安全性', '新领导者提交之后，旧领导者不再提供租约读', '已被取代的领导者提供了租约读'],
  },
  R15: {
    en: ['Pre-Vote Non-Disruption', 'a pre-vote never changes a term', 'a pre-vote changed a term'],
    'zh-CN': ['预投票无干扰', '预投票从不改变任期', '预投票改变了任期'],
  },
  R16: {
    en: [
      'Snapshot Consistency',
      'a snapshot equals the committed entries that it replaces',
      'a snapshot differed from the committed entries that it replaced',
    ],
    'zh-CN': ['快照一致性', '快照与其取代的已提交条目一致', '快照与其取代的已提交条目不一致'],
  },
  R17: {
    en: [
      'At-Most-Once Execution',
      'a retried command takes effect only once',
      'a retried command took effect more than once',
    ],
    'zh-CN': ['至多执行一次', '重试的命令只生效一次', '重试的命令生效了不止一次'],
  },
  R18: {
    en: [
      'Recovery Safety',
      'disk corruption never revokes an entry or a vote',
      'a node lost an entry or a vote after disk corruption',
    ],
    'zh-CN': ['恢复安全性', '磁盘损坏不会撤销任何条目或选票', '磁盘损坏后节点丢失了条目或选票'],
  },
}
