import type { NodeId } from '../../model/identity.ts'
import { milliseconds, type KindOfFault, type Scene } from './kind-of-fault.ts'

declare module '../../model/fault.ts' {
  interface FaultSettings {
    /** The node's own clock jumps forward by the offset and goes so much faster (or, below zero, slower) while it lasts. */
    clock: {
      readonly target: Target
      readonly offsetMs: number
      readonly driftPercent: number
    }
  }
}

export const clock: KindOfFault<'clock'> = {
  group: 'node',
  strikes: 'nodes',
  fields: [
    milliseconds('offsetMs', 500, 0),
    { kind: 'number', name: 'driftPercent', unit: '%', min: -90, max: 400, usual: 0, otherwise: 0 },
  ],
  words: {
    en: {
      name: 'Clock',
      about: 'The node’s own clock jumps ahead and goes faster or slower; its time-outs and leases go by it.',
      begins: '{targets}: the clock goes wrong',
      ends: 'The clock goes at its usual rate again',
      had: 'The clock of {nodes} went wrong',
      more: {
        'fault.field.offsetMs': 'Jumps ahead',
        'fault.field.driftPercent': 'Goes faster by',
      },
    },
    'zh-CN': {
      name: '时钟',
      about: '该节点自己的时钟向前跳跃，并走得更快或更慢；它的超时和租约都以此为准。',
      begins: '{targets} 的时钟出错',
      ends: '时钟恢复正常速率',
      had: '{nodes} 的时钟出错',
      more: {
        'fault.field.offsetMs': '向前跳',
        'fault.field.driftPercent': '走快',
      },
    },
  },
  draw: ({ chance, node }) => ({
    offsetMs: chance.pick([0, chance.integer(1, 2000)]),
    target: node(),
    driftPercent: chance.integer(-50, 100),
  }),
  begin: ({ fault }, node, scene) =>
    scene.actuator.setClock(node, Math.round(fault.offsetMs * 1000), rateOf(node, scene)),
  end: (_, node, scene) => scene.actuator.setClock(node, 0, rateOf(node, scene)),
  effect({ fault, sinceUs, targets }, nowUs) {
    const driftUs = (Math.abs(fault.driftPercent) / 100) * (nowUs - sinceUs)
    return { clockErrorUs: Math.round((fault.offsetMs * 1000 + driftUs) * targets.length) }
  },
}

function rateOf(node: NodeId, { lasting }: Scene): number {
  const drift = lasting('clock', node).reduce((sum, { driftPercent }) => sum + driftPercent, 0)
  return Math.max(0.1, 1 + drift / 100)
}
