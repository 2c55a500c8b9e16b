/** Mounts Timeline on simulated presets, and compares what it says with their traces. */
import { flushPromises, type VueWrapper } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import { isClient, nodeIdsOf } from '../../../src/core/model/identity.ts'
import type { EventOf, TraceEvent } from '../../../src/core/trace/event.ts'
import { clusterAtStart } from '../../../src/core/trace/playback.ts'
import { messageMark } from '../../../src/core/narrative/message-mark.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { narrativeOfRecord } from '../../../src/host/recording/run-narrative.ts'
import TimelineTab from '../../../src/renderer/panels/timeline/TimelineTab.vue'
import { useReplay } from '../../../src/renderer/stores/run/replay.ts'
import { useTimelineView } from '../../../src/renderer/stores/run/timeline-view.ts'
import { runExperiment } from '../../unit/host/traced-run.ts'
import { fakeApp } from '../fake-app.ts'
import { installApp, mounted } from '../mounted.ts'
import { runDetail, summary } from '../samples.ts'

const presets = readPresets(() => undefined)

async function open(id: string, atUs?: number) {
  const { experiment } = presets.find((preset) => preset.id === id)!
  const { events, ...record } = await runExperiment({ ...experiment, driver: 'simulated' })
  const ends = new Map(
    events
      .toReversed()
      .flatMap((event) =>
        event.kind === 'delivered' || event.kind === 'dropped' ? [[event.id, event]] : [],
      ),
  )
  const marks = events
    .filter((event) => event.kind === 'sent')
    .map((sent) => {
      const end = ends.get(sent.id)
      const outcome = end === undefined ? null : end.kind === 'dropped' ? end.reason : 'delivered'
      return messageMark(sent, { endUs: end?.timeUs ?? null, fate: outcome })
    })
  const marksIn = ({ fromUs, untilUs }: { fromUs: number; untilUs: number }): MessageMark[] =>
    marks.filter(({ sentUs, endUs }) => sentUs <= untilUs && (endUs ?? Infinity) >= fromUs)
  const isOperation = ({ kind }: TraceEvent): boolean => kind === 'invoked' || kind === 'completed'
  const feedEvents = events.filter((event) => !isOperation(event) && !('id' in event))
  const { measures, verdicts, durationUs } = record
  installApp(
    fakeApp({
      'runs.open': () =>
        Promise.resolve(
          runDetail({ experiment: record.experiment, measures, verdicts, summary: summary({ durationUs }) }),
        ),
      'runs.summary': () => Promise.resolve(narrativeOfRecord(record, events, events)),
      'runs.clusterEvents': () => Promise.resolve(feedEvents),
      'runs.snapshot': (_, timeUs) => Promise.resolve({ atUs: timeUs, nodes: [] }),
      'runs.messages': (_, query) => Promise.resolve({ sample: marksIn(query), of: marksIn(query).length }),
      'runs.window': (_, { lanes }) => {
        const found = lanes.includes('operations') ? events.filter(isOperation) : feedEvents
        return Promise.resolve({
          before: clusterAtStart(nodeIdsOf(experiment)),
          events: found,
          of: found.length,
        })
      },
    }),
  )
  await useReplay().open('run-1', atUs)
  const tab = mounted(TimelineTab)
  await flushPromises()
  return { tab, events, marksIn, view: useTimelineView() }
}

const textOf = (tab: VueWrapper, id: string): string => tab.get(`[data-testid=${id}]`).text()

/** The number of arrows with those classes. */
function arrowCount(tab: VueWrapper, selector = '.message'): number {
  return tab.findAll(`[data-testid=window] ${selector}`).flatMap((line) => line.attributes('d')!.match(/M/g))
    .length
}

test('Timeline opens on the election after a leader has crashed, and all that it says is in the trace', async () => {
  const { tab, events, marksIn, view } = await open('leader-dies')
  const crash = events.find((event) => event.kind === 'crashed')!
  const elected = events.find(
    (event): event is EventOf<'noted'> =>
      event.kind === 'noted' &&
      event.timeUs > crash.timeUs &&
      'leads' in event.note &&
      event.note.leads === true,
  )!
  const answers = events.filter(
    (event): event is EventOf<'completed'> =>
      event.kind === 'completed' &&
      event.outcome === 'ok' &&
      event.timeUs > elected.timeUs &&
      view.isShown(event.timeUs, event.timeUs),
  )
  expect(useReplay().timeUs).toBe(elected.timeUs)
  expect(textOf(tab, 'window-heading')).toBe(`${elected.node} is elected leader for term 2`)
  const [sinceCrashMs, untilAnswerMs] = [
    elected.timeUs - crash.timeUs,
    answers[0]!.timeUs - elected.timeUs,
  ].map((us) => us / 1000)
  expect(textOf(tab, 'window-context')).toBe(
    `${Math.round(sinceCrashMs!)} ms after the crash of ${crash.node}. Requests are answered again ${untilAnswerMs!.toFixed(1)} ms later.`,
  )
  const labels = tab.findAll('[data-testid=window] text').map((label) => label.text())
  const clients = [...new Set(answers.map(({ client }) => client))].join(', ')
  for (const text of [
    'PreVote',
    'RequestVote',
    'AppendEntries',
    'leader, term 2',
    `${answers.length} answers to ${clients}`,
  ])
    expect(labels.filter((label) => label === text)).toHaveLength(1)

  const inWindow = marksIn(view.span)
  const betweenNodes = inWindow.filter(({ from, to }) => !isClient(from) && !isClient(to))
  const votes = betweenNodes.filter(
    ({ type, from, to }) =>
      type.includes('Vote') && (from === elected.node || (to === elected.node && type.endsWith('Response'))),
  )
  expect(arrowCount(tab, '.tone-vote .message')).toBe(votes.length)
  expect(textOf(tab, 'fold')).toBe(`Show ${inWindow.length - arrowCount(tab)} more messages`)
  await tab.get('[data-testid=fold]').trigger('click')
  expect(arrowCount(tab)).toBe(inWindow.length)

  await tab.get('[aria-label="Previous key event"]').trigger('click')
  await flushPromises()
  expect(textOf(tab, 'event-counter')).toBe('Key event 2 of 4')
  expect(textOf(tab, 'window-heading')).toMatch(/the leader, crashes\.$/)
})

test.each([
  ['two-phase-commit-coordinator-dies', /^n\d is in doubt/],
  ['lost-write', /^c\d reads k\d+ and gets no value/],
  ['multi-primary-last-writer-wins', /is overwritten by/],
  ['paxos-minority-crash', /^n5 crashes/],
])('For %s, Timeline opens on %s', async (id, heading) => {
  const { tab, marksIn, view } = await open(id)
  expect(textOf(tab, 'window-heading')).toMatch(heading)
  const folded = Number(/\d+/.exec(tab.find('[data-testid=fold]').exists() ? textOf(tab, 'fold') : '0')![0])
  expect(arrowCount(tab) + folded).toBe(marksIn(view.span).length)
})

test('A playhead that the user has placed stays, and the keys move and zoom the window with it', async () => {
  const { tab, view } = await open('leader-dies', 2_000_000)
  const replay = useReplay()
  expect([replay.timeUs, view.isShown(2_000_000, 2_000_000)]).toEqual([2_000_000, true])
  const [{ fromUs }, lengthUs] = [view.span, view.lengthUs]
  const frame = tab.get('[role=slider]')
  await frame.trigger('keydown', { key: 'ArrowRight' })
  const stepUs = Math.round(lengthUs / 4)
  expect([view.span.fromUs, replay.timeUs]).toEqual([fromUs + stepUs, 2_000_000 + stepUs])
  await frame.trigger('keydown', { key: '-' })
  expect(view.lengthUs).toBe(2 * lengthUs)
  view.move(3)
  await flushPromises()
  expect(replay.timeUs).toBe(view.span.fromUs)
})
