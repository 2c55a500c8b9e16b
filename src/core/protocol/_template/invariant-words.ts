import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  T1: {
    en: ['Single Server', 'only the first node responds', 'a node other than the first responded'],
    'zh-CN': ['单一服务节点', '只有第一个节点应答', '第一个节点之外的节点作出了应答'],
  },
}
