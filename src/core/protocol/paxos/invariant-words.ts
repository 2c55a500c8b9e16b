import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  P1: {
    en: ['Agreement', 'at most one value is chosen per decree', 'two values were chosen for one decree'],
    'zh-CN': ['一致性', '每条法令至多选定一个值', '同一法令选定了两个值'],
  },
  P2: {
    en: ['Validity', 'a chosen value was proposed by a client', 'a value that no client proposed was chosen'],
    'zh-CN': ['有效性', '选定的值由某个客户端提议', '选定了没有客户端提议过的值'],
  },
  P3: {
    en: ['One Value per Ballot', 'a ballot proposes at most one value', 'one ballot proposed two values'],
    'zh-CN': ['提案值唯一性', '每个提案编号至多提议一个值', '同一提案编号提议了两个值'],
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
      "a promise reports the acceptor's highest accepted proposal",
      'a promise did not report the highest accepted proposal',
    ],
    'zh-CN': ['承诺准确性', '承诺报告接受者已接受的编号最高的提案', '承诺没有报告已接受的编号最高的提案'],
  },
  P6: {
    en: [
      'Proposal Safety',
      'a proposed value is safe at its ballot',
      'a value was proposed that is not safe at its ballot',
    ],
    'zh-CN': ['提案安全性', '提议的值在其提案编号上是安全的', '提议的值在其提案编号上不安全'],
  },
  P7: {
    en: [
      'Learner Safety',
      'a learned value is chosen and never changes',
      'a learned value was not chosen, or changed',
    ],
    'zh-CN': ['学习者安全性', '学到的值已被选定且永不改变', '学到的值未被选定，或发生了改变'],
  },
  P8: {
    en: [
      'Ballot Uniqueness',
      'a ballot belongs to one incarnation of one proposer',
      'a ballot number was reused',
    ],
    'zh-CN': ['提案编号唯一性', '每个提案编号只属于一个提议者的一次运行', '提案编号被重复使用'],
  },
  P9: {
    en: [
      'Quorum Sufficiency',
      'promises from a majority complete phase 1',
      'a proposer did not proceed despite promises from a majority',
    ],
    'zh-CN': ['法定人数充分性', '获得多数派的承诺即完成第一阶段', '提议者获得多数派的承诺后仍未继续'],
  },
}
