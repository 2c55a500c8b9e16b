import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  P3: {
    en: [
      'One Value per Ballot',
      'a ballot proposes at most one value per slot',
      'one ballot proposed two values for a slot',
    ],
    'zh-CN': ['提案值唯一性', '每个提案编号在每个槽位至多提议一个值', '同一提案编号在一个槽位提议了两个值'],
  },
  P4: {
    en: [
      'Promise Monotonicity',
      'an acceptor never goes below its promised ballot, even across restarts',
      'an acceptor went below its promised ballot',
    ],
    'zh-CN': [
      '承诺单调性',
      '接受者从不接受低于其承诺的提案编号，重启后也是如此',
      '接受者接受了低于其承诺的提案编号',
    ],
  },
  P5: {
    en: [
      'Promise Accuracy',
      'a promise reports the highest accepted proposal of every open slot',
      'a promise did not report the highest accepted proposal of a slot',
    ],
    'zh-CN': [
      '承诺准确性',
      '承诺报告每个未选定槽位上已接受的编号最高的提案',
      '承诺没有报告某个槽位上已接受的编号最高的提案',
    ],
  },
  P6: {
    en: [
      'Proposal Safety',
      'a proposed value is safe at its ballot',
      'a value was proposed that is not safe at its ballot',
    ],
    'zh-CN': ['提案安全性', '提议的值在其提案编号上是安全的', '提议的值在其提案编号上不安全'],
  },
  P8: {
    en: [
      'Ballot Uniqueness',
      'a ballot belongs to one election attempt of one node',
      'a ballot number was reused',
    ],
    'zh-CN': ['提案编号唯一性', '每个提案编号只属于一个节点的一次竞选', '提案编号被重复使用'],
  },
  MP1: {
    en: ['Agreement', 'at most one command is chosen per slot', 'two commands were chosen for one slot'],
    'zh-CN': ['一致性', '每个槽位至多选定一条命令', '同一槽位选定了两条命令'],
  },
  MP2: {
    en: [
      'In-Order Execution',
      'commands are executed in slot order, without gaps',
      'a command was executed out of slot order',
    ],
    'zh-CN': ['顺序执行', '命令按槽位顺序执行，不留空洞', '命令没有按槽位顺序执行'],
  },
  MP3: {
    en: [
      'Learner Safety',
      'a slot is executed only after it is chosen',
      'a command was executed without being chosen',
    ],
    'zh-CN': ['学习者安全性', '槽位选定之后才执行', '命令未被选定就执行了'],
  },
  MP4: {
    en: [
      'Phase Order',
      'phase 1 precedes phase 2, and reported values precede new ones',
      'a leader proposed before finishing phase 1 or passed over a reported value',
    ],
    'zh-CN': [
      '阶段顺序',
      '先第一阶段后第二阶段，先重提被报告的值再提新值',
      '领导者未完成第一阶段就提议，或跳过了被报告的值',
    ],
  },
  MP5: {
    en: [
      'Gap Filling',
      'a no-op fills only slots for which the quorum reported no value',
      'a no-op replaced a reported value',
    ],
    'zh-CN': ['空洞填补', '只有法定人数未报告任何值的槽位才填入空操作', '空操作取代了被报告的值'],
  },
  MP6: {
    en: [
      'At-Most-Once Execution',
      'a command takes effect at most once, with one result',
      'a command took effect twice or returned a different result',
    ],
    'zh-CN': ['至多执行一次', '每条命令至多生效一次，且只有一个结果', '命令生效了两次，或返回了不同的结果'],
  },
  MP7: {
    en: [
      'Log Compaction Safety',
      'a discarded slot is chosen, covered by a snapshot and held by a majority',
      'a slot was discarded too early',
    ],
    'zh-CN': ['日志压缩安全性', '被清理的槽位已选定、被快照覆盖并由多数派持有', '槽位被过早清理'],
  },
  MP8: {
    en: [
      'Recovery Safety',
      'disk corruption never revokes or changes a vote',
      'a vote was lost or changed after disk corruption',
    ],
    'zh-CN': ['恢复安全性', '磁盘损坏不会撤销或改变任何投票', '磁盘损坏后投票丢失或改变'],
  },
}
