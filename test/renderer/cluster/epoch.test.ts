import { expect, test } from 'vitest'
import { replayedFrame } from '../../../src/renderer/stores/run/replayed-frame.ts'
import NodeInspector from '../../../src/renderer/panels/inspector/NodeInspector.vue'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useSettings } from '../../../src/renderer/stores/ui/settings.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { mounted, installApp } from '../mounted.ts'
import { frame } from '../samples.ts'

test("The node inspector shows the epoch in the user's language", () => {
  installApp()
  const settings = useSettings()
  settings.settings = { ...settings.settings, language: 'zh-CN' }
  useSession().handleFrames(frame())
  useSelection().node = 'n1'
  expect(mounted(NodeInspector, {}, 'zh-CN').find('.panel-head').text()).toBe('n1跟随者· 任期 1')
})

test('A recorded node\'s epoch uses its protocol\'s term, or "epoch" if that term needs more than a number', () => {
  const role = (key: string) => ({ kind: 'role', role: key, leads: true, epoch: 4 }) as const
  const epochLabel = (key: string) => {
    const { view } = replayedFrame({ node: 'n1', up: true, paused: false, role: role(key) } as never)
    return formatText(view!.epochText!, 'en')
  }
  expect(['raft.role.leader', 'pbft.role.primary', 'paxos.role.accept'].map(epochLabel)).toEqual([
    'term 4',
    'view 4',
    'epoch 4',
  ])
})
