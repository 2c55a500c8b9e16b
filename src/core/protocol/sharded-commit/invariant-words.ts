import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  AC1: {
    en: [
      'Agreement',
      'all replicas of all groups reach the same decision',
      'one replica committed a transaction that another aborted',
    ],
    'zh-CN': ['一致性', '所有组的所有副本决定相同', '同一事务在一个副本提交，在另一个副本中止'],
  },
  AC2: {
    en: [
      'Commit Validity',
      'a transaction commits only if every shard committed a yes vote',
      'a transaction committed without a committed yes vote from every shard',
    ],
    'zh-CN': [
      '提交有效性',
      '只有每个分片都提交了赞成票，事务才提交',
      '并非每个分片都提交了赞成票，事务却提交了',
    ],
  },
  AC3: {
    en: [
      'Abort Validity',
      'a transaction aborts only after a no vote, a timeout, a crash or a leader change',
      'a transaction aborted without cause',
    ],
    'zh-CN': ['中止有效性', '只有出现反对票、超时、崩溃或领导者变更，事务才中止', '事务无故中止'],
  },
  AC4: {
    en: ['Irrevocability', 'a node never reverses its decision', 'a node reversed its decision'],
    'zh-CN': ['不可撤销性', '节点从不更改自己的决定', '节点更改了自己的决定'],
  },
  SC1: {
    en: [
      'Replicated Prepare',
      'a shard votes yes only after its group has committed the prepare record',
      'a shard voted yes before its prepare record was committed',
    ],
    'zh-CN': ['准备记录先复制', '组内提交准备记录之后，分片才投赞成票', '分片在准备记录提交之前就投了赞成票'],
  },
  SC2: {
    en: [
      'Replicated Decision',
      'a commit is announced only after the coordinator group has committed it',
      'a commit was announced before the coordinator group had committed it',
    ],
    'zh-CN': ['决定先复制', '协调者组提交决定之后才通知提交', '协调者组尚未提交决定就通知了提交'],
  },
  SC3: {
    en: [
      'Presumption Safety',
      'a commit is neither denied nor forgotten until every shard has it',
      'a commit was denied or forgotten before every shard had it',
    ],
    'zh-CN': [
      '推定安全性',
      '每个分片都提交之前，提交决定不被否认或遗忘',
      '尚有分片未提交，提交决定就被否认或遗忘',
    ],
  },
  SC4: {
    en: [
      'Strict Two-Phase Locking',
      'accounts stay locked from the yes vote until the decision, and balances add up',
      'an account was not locked until the decision, or balances do not add up',
    ],
    'zh-CN': [
      '严格两阶段锁',
      '账户从投赞成票起锁定到作出决定，且余额守恒',
      '账户没有锁定到作出决定，或余额不守恒',
    ],
  },
}
