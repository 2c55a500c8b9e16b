import { expect, test } from 'vitest'
import { textFor } from '../../src/core/text/catalogue-text.ts'
import { useSession } from '../../src/renderer/stores/run/session/session.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { installApp } from './mounted.ts'
import { frame, state } from './samples.ts'

test('the reason for ending a run early is shown once, although every later frame has it', () => {
  installApp()
  const warned = () => frame({ state: state({ warning: textFor('run.endedForMemory') }) })
  useSession().handleFrames(frame({}), warned(), warned())
  expect(useNotices().notices.map(({ text }) => text)).toEqual([expect.stringContaining('fills the memory')])
})
