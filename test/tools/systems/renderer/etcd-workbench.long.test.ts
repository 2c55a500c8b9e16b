import { expect, test } from 'vitest'
import { defineComponent } from 'vue'
import { useDraft } from '../../../../src/renderer/stores/experiment/draft.ts'
import SettingsBar from '../../../../src/renderer/panels/experiment-tab/settings/SettingsBar.vue'
import { useNavigation } from '../../../../src/renderer/stores/ui/navigation.ts'
import { openDebugMenu } from '../../../renderer/debug-menu.ts'
import { useFaults, type Faults } from '../../../../src/renderer/stores/actions/use-faults.ts'
import { useFaultLimit } from '../../../../src/renderer/stores/actions/use-fault-limit.ts'
import { useNodeActions } from '../../../../src/renderer/panels/faults/use-node-actions.ts'
import { useSession } from '../../../../src/renderer/stores/run/session/session.ts'
import { messagesOf } from '../../../catalogue.ts'
import type { FakeApp } from '../../../renderer/fake-app.ts'
import { mounted, installApp } from '../../../renderer/mounted.ts'
import { experiment, frame, state } from '../../../renderer/samples.ts'

function showExternal(phase: 'running' | 'done', protocol = 'etcd'): FakeApp {
  const app = installApp()
  useNavigation().go({ view: 'workbench' })
  useSession().handleFrames(
    frame({ state: state({ phase, experiment: experiment({ protocol, driver: 'external' }) }) }),
  )
  return app
}

test("an etcd member's menu offers only crashes, pauses and partitions", () => {
  showExternal('running')
  const Labels = defineComponent(() => {
    const actions = useNodeActions(() => 'n1')
    return () =>
      Object.values(actions.value)
        .flatMap((group: { label: string }[]) => group.map(({ label }) => label))
        .join()
  })
  expect(mounted(Labels).text()).toBe('Crash,Pause node,Isolate,Drop incoming messages,Crash all nodes')
})

test.each([
  ['etcd', /^0 Faultline cannot reach the disks/],
  ['system', /^1 Faultline can wipe a node’s disk or cut its power, but cannot inject other disk faults/],
])('the disk faults in the node menu of %s agree with its stated limits', (protocol, expected) => {
  showExternal('running', protocol)
  const Menu = defineComponent(() => {
    const [actions, { reason }] = [useNodeActions(() => 'n1'), useFaultLimit()]
    return () => `${actions.value.disk.length} ${reason.value}`
  })
  expect(mounted(Menu).text()).toMatch(expected)
})

test('a drag can partition etcd members but not cut one link, and explains why', async () => {
  const app = showExternal('running')
  let faults!: Faults
  mounted(
    defineComponent(() => {
      faults = useFaults()
      return () => null
    }),
  )
  const oneLink = { kind: 'links', links: [['n1', 'n2']] } as const
  expect(faults.partitionDisabledReason({ kind: 'groups', groups: [['n1'], ['n2', 'n3']] })).toBeNull()
  expect(faults.partitionDisabledReason(oneLink)).toContain('only be partitioned into groups')
  await faults.partition(oneLink)
  expect(app.calls).toEqual([])
})

test('a finished etcd run offers no branch or re-run, and explains why', async () => {
  showExternal('done')
  expect(useNodeActions(() => 'n1').value.main[0]!.disabledReason).toContain('cannot be replayed, continued')
  const item = await openDebugMenu()
  for (const id of ['explore', 'rerun']) {
    expect(item(id).attributes('aria-disabled')).toBe('true')
    expect(item(id).text()).toContain('cannot be replayed, continued')
  }
})

test('the editor names etcd, and offers neither injected bugs nor disk protection', () => {
  installApp()
  useDraft().load(experiment({ protocol: 'etcd', driver: 'external' }))
  const editor = mounted(SettingsBar)
  expect(editor.get('summary').text()).toBe('System etcd')
  expect(editor.text()).not.toMatch(/Injected bug|Disks/)
})

test('only the leader role has "leader" in its message key, because a recorded run derives node shapes from that key', () => {
  expect(Object.keys(messagesOf('en', 'etcd')).filter((key) => /\.role\..*leader/i.test(key))).toEqual([
    'etcd.role.leader',
  ])
})
