import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const commitmentInvariantWords: PropertyTable = {
  AC1: {
    en: [
      'Agreement',
      'all nodes that decide reach the same decision',
      'one node committed a transaction that another aborted',
    ],
    'zh-CN': ['一致性', '所有作出决定的节点决定相同', '同一事务在一个节点提交，在另一个节点中止'],
  },
  AC2: {
    en: [
      'Commit Validity',
      'a transaction commits only if every participant voted yes',
      'a transaction committed without a yes vote from every participant',
    ],
    'zh-CN': ['提交有效性', '只有全体参与者投赞成票，事务才提交', '事务未获全体参与者赞成就提交了'],
  },
  AC3: {
    en: [
      'Abort Validity',
      'a transaction aborts only after a no vote or a failure',
      'a transaction aborted without a no vote or a failure',
    ],
    'zh-CN': ['中止有效性', '只有出现反对票或故障，事务才中止', '事务在没有反对票或故障的情况下中止'],
  },
  AC4: {
    en: ['Irrevocability', 'a node never reverses its decision', 'a node reversed its decision'],
    'zh-CN': ['不可撤销性', '节点从不更改自己的决定', '节点更改了自己的决定'],
  },
  'T-Iso': {
    en: [
      'Strict Two-Phase Locking',
      'locks are held from the yes vote until the decision',
      'a lock was not held from the yes vote until the decision',
    ],
    'zh-CN': ['严格两阶段锁', '锁从投赞成票起一直持有到作出决定', '锁没有从投赞成票起持有到作出决定'],
  },
  'T-Conserve': {
    en: [
      'Balance Conservation',
      'committed transactions preserve the total balance',
      'the committed balances do not add up',
    ],
    'zh-CN': ['余额守恒', '已提交的事务不改变总余额', '已提交的余额与应有的金额不符'],
  },
}
