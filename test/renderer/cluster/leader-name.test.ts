import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import InspectorState from '../../../src/renderer/panels/inspector/InspectorState.vue'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { installApp, mounted } from '../mounted.ts'
import { experiment, frame, nodeFrame, state } from '../samples.ts'

test.each([
  ['raft', ['Leader']],
  ['primary-backup', ['Primary']],
  ['pbft', ['Primary']],
  ['two-phase-commit', ['Coordinator']],
  ['three-phase-commit', ['Coordinator']],
  ['paxos', []],
])('The inspector names the leader of %s as the literature does: %j', async (protocol, labels) => {
  installApp()
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ protocol }) }) }))
  const node = nodeFrame('n2')
  const inspector = mounted(InspectorState, {
    frame: { ...node, view: { ...node.view!, leader: 'n1' } },
    unknown: '',
  })
  await flushPromises()
  expect(inspector.findAll('dt').map((label) => label.text())).toEqual(labels)
})
