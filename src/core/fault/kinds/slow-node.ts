import { milliseconds, type KindOfFault } from './kind-of-fault.ts'
import { sickTime } from './sick-time.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The node needs that long for each message, one after the other. */
    'slow-node': { readonly target: Target; readonly stepMs: number }
  }
}

export const slowNode: KindOfFault<'slow-node'> = {
  group: 'node',
  strikes: 'nodes',
  fields: [milliseconds('stepMs', 5)],
  akinTo: 'delay',
  words: {
    en: {
      name: 'Slow',
      about:
        'The processor needs that long for each message, one after the other. The node is not dead, and others must tell the difference.',
      begins: '{targets}: each message takes the processor longer',
      ends: 'The processor is as fast as before',
      had: '{nodes} {count:was|were} slow',
      more: {
        'fault.field.stepMs': 'For each message',
      },
    },
    'zh-CN': {
      name: '变慢',
      about: '处理器逐条处理消息，每条都要这么久。节点并没有死，其他节点必须分辨出这一点。',
      begins: '{targets} 处理每条消息都更久',
      ends: '处理器恢复原来的速度',
      had: '{nodes} 变慢',
      more: {
        'fault.field.stepMs': '每条消息',
      },
    },
  },
  // How long its queue grows depends on the load.
  strain: () => ({ lateMs: Infinity }),
  draw: ({ chance, node }) => ({ target: node(), stepMs: chance.integer(1, 20) }),
  uphold(node, { actuator, lasting }) {
    const stepMs = lasting('slow-node', node).reduce((sum, fault) => sum + fault.stepMs, 0)
    actuator.slow(node, Math.round(stepMs * 1000))
  },
  effect: sickTime,
}
