import type { NodeId } from '../../model/identity.ts'
import { cutOf } from '../partition.ts'
import type { KindOfFault } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    partition: {
      readonly shape: PartitionShape
      readonly target?: Target
      readonly groups?: readonly (readonly NodeId[])[]
      /** `everywhere` (default): clients reach both sides. `home`: each client is cut off with its home node. */
      readonly clients?: 'everywhere' | 'home'
    }
  }
}

export const partition: KindOfFault<'partition'> = {
  group: 'network',
  strikes: 'sides',
  words: {
    en: {
      name: 'Partition',
      about: 'Messages between the sides are cut until the fault is healed.',
      begins: 'The network is cut: {text}',
      ends: 'The network is whole again',
      had: '{nodes} {count:was|were} isolated',
      more: {
        'fault.shape.halves': 'Majority and minority',
        'fault.shape.isolate': 'Isolate',
        'fault.shape.one-way': 'Deaf one way',
        'fault.shape.bridge': 'Bridge',
        'fault.shape.ring': 'Majorities ring',
        'fault.shape.groups': 'By hand',
        'fault.injected.ring':
          'The network is cut to a ring, in which each node hears only its neighbours: {text}',
        'fault.injected.oneWay': '{targets}: can send, but hears nobody any more',
      },
    },
    'zh-CN': {
      name: '网络分区',
      about: '在恢复之前，各方之间的消息全部被切断。',
      begins: '网络被切断：{text}',
      ends: '网络恢复连通',
      had: '{nodes} 被隔离',
      more: {
        'fault.shape.halves': '多数派与少数派',
        'fault.shape.isolate': '孤立',
        'fault.shape.one-way': '单向失聪',
        'fault.shape.bridge': '桥接',
        'fault.shape.ring': '多数派环',
        'fault.shape.groups': '手动分组',
        'fault.injected.ring': '网络被切成环，每个节点只能听到相邻节点：{text}',
        'fault.injected.oneWay': '{targets} 还能发送，但再也听不到任何节点',
      },
    },
  },
  draw({ chance }) {
    const shape = chance.pick(['halves', 'isolate', 'isolate', 'one-way', 'bridge', 'ring'] as const)
    const clients = chance.chance(0.5) ? 'home' : 'everywhere'
    return { shape, target: chance.chance(0.6) ? 'leader' : 'random', clients }
  },
  network(fault, { targets, nodes, homes, prng }) {
    const { links, sides } = cutOf(fault, targets, nodes, homes, prng)
    return { rule: { kind: 'cut', links }, sides }
  },
  asDrawn: ({ fault, sides }) =>
    fault.shape === 'halves' ? { ...fault, shape: 'groups', groups: sides } : fault,
}
