import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  F1: {
    en: [
      'Strong Completeness',
      'every crashed node is suspected by every correct node in time',
      'a crashed node was not suspected in time',
    ],
    'zh-CN': ['强完备性', '每个崩溃的节点都会及时被所有正常节点怀疑', '崩溃的节点没有及时被怀疑'],
  },
  F2: {
    en: [
      'Justified Suspicion',
      "a node is suspected only when the detector's rule calls for it",
      "a node was suspected although the detector's rule did not call for it",
    ],
    'zh-CN': ['怀疑有据', '只有满足检测器的规则才怀疑节点', '不满足检测器的规则就怀疑了节点'],
  },
  F3: {
    en: [
      'Phi Accrual Formula',
      'the suspicion level phi follows its formula',
      'a suspicion level differed from the formula',
    ],
    'zh-CN': ['Phi 累积公式', '怀疑度 phi 与公式一致', '怀疑度与公式不一致'],
  },
  F4: {
    en: [
      'Incarnation Order',
      'updates are ordered by incarnation numbers, which only the node itself raises',
      'an update broke the order of incarnation numbers',
    ],
    'zh-CN': ['代次号顺序', '更新按代次号排序，且只有节点自己能提高代次号', '更新违反了代次号的顺序'],
  },
  F5: {
    en: [
      'Eventual Strong Accuracy',
      'once faults have ended, no correct node is suspected',
      'a correct node was suspected in a fault-free period',
    ],
    'zh-CN': ['最终强准确性', '故障结束后，没有正常节点被怀疑', '正常节点在无故障期间被怀疑'],
  },
}
