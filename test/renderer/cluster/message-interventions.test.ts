import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { MessageMark, InFlight } from '../../../src/contract/session.ts'
import WorkbenchSide from '../../../src/renderer/screens/workbench/WorkbenchSide.vue'
import StageHeading from '../../../src/renderer/panels/cluster/StageHeading.vue'
import PendingRows from '../../../src/renderer/panels/transcript/PendingRows.vue'
import { useReplay } from '../../../src/renderer/stores/run/replay.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { fakeApp } from '../fake-app.ts'
import { mounted, installApp } from '../mounted.ts'
import { experiment, frame, runDetail, state, trace } from '../samples.ts'
import { useStageView } from '../../../src/renderer/stores/run/stage-views.ts'

const vote: MessageMark = {
  id: 7,
  seq: 2,
  from: 'n3',
  to: 'n2',
  type: 'VoteResponse',
  fields: { term: 2, granted: true },
  sentUs: 990_000,
  endUs: 1_010_000,
  fate: null,
}
const inFlight: InFlight = {
  atUs: 1_000_000,
  messages: [
    { id: 9, from: 'n1', to: 'n2', message: { type: 'Heartbeat' }, dueUs: null },
    { id: 7, from: 'n3', to: 'n2', message: { type: 'VoteResponse' }, dueUs: 1_010_000 },
  ],
  timers: [{ node: 'n1', timer: 'election', dueUs: 1_004_000 }],
}

/** Interventions identify a message by type, sender and receiver, not by id. */
const pattern = { type: 'VoteResponse', from: 'n3', to: 'n2' }
const noop = (): Promise<void> => Promise.resolve()

function installPausedApp(recording: 'full' | 'light' = 'full') {
  const app = installApp(
    fakeApp({
      'session.act': noop,
      'session.step': noop,
      'session.inFlight': () => Promise.resolve(inFlight),
    }),
  )
  useSession().handleFrames(
    frame({
      state: state({ phase: 'paused', experiment: experiment({ driver: 'simulated', recording }) }),
      messages: { sample: [vote], of: 1 },
    }),
  )
  const sentInterventions = () =>
    app.calls.filter(({ channel }) => channel === 'session.act').map(({ parameters }) => parameters[0])
  return { lab: app, done: sentInterventions }
}

test('a selected message shows its fields and progress, and can be held, or its next match dropped', async () => {
  const { done: sentInterventions } = installPausedApp('light')
  useStageView().show('timeline')
  const side = mounted(WorkbenchSide)
  useSelection().selectMessage(vote)
  await flushPromises()
  expect(side.text()).toContain('VoteResponse')
  expect(side.text()).toMatch(/voteGranted\s*yes/)
  expect(side.text()).toContain('in flight: 10 ms of 20 ms')
  await side
    .findAll('button')
    .find((button) => button.text() === 'Hold')!
    .trigger('click')
  expect(sentInterventions()).toEqual([{ kind: 'handle', message: pattern, how: { kind: 'hold' } }])
  // The message has arrived meanwhile. This run cannot be continued, so the buttons apply to the next matching message.
  useSession().handleFrames(
    frame({ state: useSession().state!, updatedMessages: [{ ...vote, fate: 'delivered' }] }),
  )
  await flushPromises()
  expect(side.text()).toContain('delivered after 20 ms')
  await side
    .findAll('button')
    .find((button) => button.text() === 'Drop')!
    .trigger('click')
  expect(sentInterventions().at(-1)).toEqual({ kind: 'intercept', next: pattern, how: { kind: 'drop' } })
})

test('while paused, pending timers and messages are listed soonest first, after the held ones, and a click executes one', async () => {
  const { lab: app, done: sentInterventions } = installPausedApp()
  const list = mounted(PendingRows)
  await flushPromises()
  const rows = list.findAll('li')
  expect(rows.map((row) => row.text().replace(/\s+/g, ' '))).toEqual([
    expect.stringMatching(/Heartbeat.*held/),
    expect.stringMatching(/n1.*election.*\+4.0 ms/),
    expect.stringMatching(/n3 → n2.*VoteResponse.*\+10 ms/),
  ])
  await rows[2]!.get('button').trigger('click')
  await flushPromises()
  expect(sentInterventions()).toEqual([{ kind: 'handle', message: 7, how: { kind: 'deliver' } }])
  expect(app.calls.some(({ channel }) => channel === 'session.step')).toBe(true)
})

test('in a recorded run a message shows its causes', async () => {
  const sent = { kind: 'sent', id: 7, from: 'n3', to: 'n2', message: { type: 'VoteResponse' } } as const
  const [cause, event, effect] = trace(
    { kind: 'delivered', id: 5, from: 'n2', to: 'n3', atMs: 989 },
    { ...sent, atMs: 990 },
    { kind: 'started', node: 'n2', incarnation: 1, atMs: 1_010 },
  )
  const arrived = { ...vote, fate: 'delivered' } as const
  installApp(
    fakeApp({
      'runs.open': () => Promise.resolve(runDetail()),
      'runs.window': () => Promise.resolve({ before: { nodes: [], faults: [] }, events: [], of: 0 }),
      'runs.messages': () => Promise.resolve({ sample: [arrived], of: 1 }),
      'runs.causes': () =>
        Promise.resolve({
          event: event!,
          causes: { events: [cause!], direct: [cause!.seq], isCut: false },
          consequences: { events: [effect!], direct: [], isCut: false },
          types: { 5: 'RequestVote' },
        }),
    }),
  )
  await useReplay().open('run-1')
  useStageView().show('timeline')
  const side = mounted(WorkbenchSide)
  useSelection().selectMessage(arrived)
  await flushPromises()
  expect(side.text()).toContain('n3 receives RequestVote from n2')
  expect(side.text()).toContain('n2 starts')
})

test('the heading describes the event of a single step', async () => {
  const snapshots = [inFlight, { ...inFlight, atUs: 1_010_000, messages: inFlight.messages.slice(0, 1) }]
  installApp(fakeApp({ 'session.inFlight': () => Promise.resolve(snapshots.shift() ?? inFlight) }))
  const paused = state({ phase: 'paused', experiment: experiment({ driver: 'simulated' }) })
  const session = useSession()
  session.handleFrames(frame({ state: paused, messages: { sample: [vote], of: 1 } }))
  const heading = mounted(StageHeading)
  await flushPromises()
  const arrived = { ...vote, fate: 'delivered' } as const
  session.handleFrames(frame({ state: { ...paused, nowUs: 1_010_000 }, updatedMessages: [arrived] }))
  await flushPromises()
  expect(heading.text()).toContain('n2 receives VoteResponse from n3')
})
