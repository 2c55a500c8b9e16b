import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import ActiveFaults from '../../../src/renderer/panels/faults/ActiveFaults.vue'
import { useFaults } from '../../../src/renderer/stores/actions/use-faults.ts'
import { usePendingFaults } from '../../../src/renderer/stores/run/moves/pending-faults.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { fakeApp } from '../fake-app.ts'
import { inSetup, installApp, mounted } from '../mounted.ts'
import { frame, state } from '../samples.ts'

/** A run in progress whose host answers an injection only when the test says so. */
function slowHost() {
  const reply = Promise.withResolvers<string>()
  const app = installApp(
    fakeApp({ 'session.inject': () => reply.promise, 'session.heal': () => new Promise(() => {}) }),
  )
  useSession().handleFrames(frame())
  return { app, reply, faults: inSetup(useFaults), marked: () => [...usePendingFaults().nodes] }
}

const action = { kind: 'crash', target: 'n2' } as const
const crashed = frame({
  state: state({
    activeFaults: [{ id: 'f1', fault: { ...action, atMs: 0, untilMs: null }, targets: ['n2'], sides: [] }],
  }),
  events: [
    {
      kind: 'injected',
      seq: 1,
      timeUs: 1,
      fault: 'f1',
      faultKind: 'crash',
      targets: ['n2'],
      action,
      sides: [],
    },
  ],
})

test.each(['reply', 'frame'])(
  'a crash is marked at once, and until the frame shows it; the %s comes first',
  async (first) => {
    const { app, reply, faults, marked } = slowHost()
    const list = mounted(ActiveFaults)
    void faults.toggle('crash', 'n2')
    await flushPromises()
    void faults.toggle('crash', 'n2')
    await flushPromises()
    expect(list.text()).toMatch(/Crash of n2\s*Requested/)
    expect(app.calls).toHaveLength(1)

    const steps = [() => reply.resolve('f1'), () => useSession().handleFrames(crashed)]
    for (const step of first === 'reply' ? steps : steps.toReversed()) {
      expect(marked()).toEqual(['n2'])
      step()
      await flushPromises()
    }
    expect(marked()).toEqual([])

    void faults.toggle('crash', 'n2')
    expect(marked()).toEqual(['n2'])
    useSession().handleFrames(frame())
    expect(marked()).toEqual([])
  },
)

test.each(['is rejected', 'outlasts the run'])('the mark goes when the injection %s', async (end) => {
  const { reply, faults, marked } = slowHost()
  void faults.toggle('crash', 'n2')
  await flushPromises()
  if (end === 'is rejected') reply.reject(new Error('No.'))
  else useSession().handleFrames(frame({ state: state({ phase: 'done' }) }))
  await flushPromises()
  expect(marked()).toEqual([])
})
