import type { Words } from '../model/sentence.ts'

/** The names of the workloads. */
export const workloadNames: Words = {
  en: {
    'workload.register': 'register',
    'workload.kv': 'key-value',
    'workload.set': 'set',
    'workload.bank': 'bank',
    'workload.list-append': 'transactions over lists',
    'workload.rw-register': 'transactions over registers',
    'workload.counter': 'counter',
    'workload.or-set': 'removable set',
    'workload.log': 'topics',
    'workload.siblings': 'versions side by side',
    'workload.decree': 'decrees',
    'workload.members': 'membership',
  },
  'zh-CN': {
    'workload.register': '寄存器',
    'workload.kv': '键值',
    'workload.set': '集合',
    'workload.bank': '银行',
    'workload.list-append': '列表事务',
    'workload.rw-register': '寄存器事务',
    'workload.counter': '计数器',
    'workload.or-set': '可删除集合',
    'workload.log': '主题日志',
    'workload.siblings': '并存版本',
    'workload.decree': '决议',
    'workload.members': '成员',
  },
}
