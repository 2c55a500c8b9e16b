import type { PropertyTable } from '../../model/property-words.ts'
import { commitmentInvariantWords } from '../atomic-commitment/invariant-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  ...commitmentInvariantWords,
  '3N2': {
    en: [
      'Non-Blocking Property',
      'no node commits until every operational node has pre-committed',
      'a node committed while an operational node was still uncertain',
    ],
    'zh-CN': [
      '非阻塞性质',
      '所有运行中的节点都预提交之后才提交',
      '仍有运行中的节点处于不确定状态时就有节点提交',
    ],
  },
  '3N3': {
    en: [
      'Termination Rule',
      'a backup coordinator decides according to the states that it collected',
      'a backup coordinator decided against the states that it collected',
    ],
    'zh-CN': ['终止规则', '备用协调者依据收集到的状态作出决定', '备用协调者的决定与收集到的状态不符'],
  },
  '3N4': {
    en: [
      'Total Failure Recovery',
      'after a total failure, termination waits for all nodes',
      'after a total failure, a node decided without waiting for all others',
    ],
    'zh-CN': [
      '全体故障恢复',
      '全体故障之后，终止协议等待所有节点',
      '全体故障之后，有节点未等待其他所有节点就作出决定',
    ],
  },
}
