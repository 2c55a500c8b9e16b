import { expect, test } from 'vitest'
import MessageLegend from '../../src/renderer/workbench/MessageLegend.vue'
import { mounted, onLab } from './mounted.ts'

const props = { protocol: 'raft', oneOf: 1, perSecond: 9, isStill: false }

test('The legend names what messages are for, and signs of life have no marks until they are asked for', () => {
  onLab()
  const legend = mounted(MessageLegend, props)
  const buttons = legend.findAll('button')
  expect(buttons.map((button) => [button.text(), button.attributes('aria-pressed')])).toEqual([
    ['Request', 'true'],
    ['Vote', 'true'],
    ['Replication', 'true'],
    ['Catch-up', 'true'],
    ['Heartbeat', 'false'],
  ])
})
