import { flushPromises } from '@vue/test-utils'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { noEffect } from '../../../src/core/trace/fault-effect.ts'
import EventFeed from '../../../src/renderer/panels/events/EventFeed.vue'
import { feedItems, foldFeed } from '../../../src/renderer/panels/events/fold-feed.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { injected } from '../../injected.ts'
import { mounted, installApp } from '../mounted.ts'
import { experiment, frame, state, trace } from '../samples.ts'

// The test's page has no layout, and a list without height shows nothing.
beforeAll(() => {
  for (const side of ['clientHeight', 'clientWidth'] as const)
    vi.spyOn(HTMLElement.prototype, side, 'get').mockReturnValue(400)
})

const voteNote = (node: string) =>
  ({ kind: 'noted', node, note: { kind: 'voted', candidate: 'n3', term: 2 } }) as const
const foldKey = (event: TraceEvent): string => JSON.stringify('note' in event ? [event.node, event.note] : [])
const foldedCounts = (events: readonly TraceEvent[]) =>
  foldFeed(events, foldKey).map((row) => row.events.length)

describe('The folded feed', () => {
  test('merges equal lines, even with others in between', () => {
    expect(
      foldedCounts(trace(voteNote('n1'), voteNote('n2'), voteNote('n1'), voteNote('n2'), voteNote('n1'))),
    ).toEqual([3, 2])
  })

  test('lists crashes and faults separately, and merges nothing across them', () => {
    const crash = { kind: 'crashed', node: 'n1', incarnation: 1, lost: [] } as const
    expect(foldedCounts(trace(crash, crash))).toEqual([1, 1])
    expect(foldedCounts(trace(voteNote('n1'), crash, voteNote('n1')))).toEqual([1, 1, 1])
  })

  test('merges starvation events of different nodes and durations', () => {
    const starved = (node: string, waitedUs: number) => ({ kind: 'starved', node, waitedUs }) as const
    expect(foldedCounts(trace(starved('n1', 90_000), voteNote('n1'), starved('n2', 170_000)))).toEqual([2, 1])
  })

  test('starts a new line for a repeat after many other events', () => {
    const others = Array.from({ length: 13 }, (_, i) => voteNote(`n${i + 4}`))
    expect(foldedCounts(trace(voteNote('n1'), ...others, voteNote('n1'))).at(-1)).toBe(1)
  })

  test('lists the events of an expanded line below it', () => {
    const events = trace(voteNote('n1'), voteNote('n1'))
    const rows = foldFeed(events, foldKey)
    expect(feedItems(rows, new Set()).map(({ repeat }) => repeat)).toEqual([null])
    expect(feedItems(rows, new Set([events[0]!.seq])).map(({ repeat }) => repeat)).toEqual([null, ...events])
  })

  test("shows a merged line's count and time range, and expands it into clickable events", async () => {
    installApp()
    const events = trace(voteNote('n1'), voteNote('n1'), voteNote('n1'))
    useSession().handleFrames(frame({ state: state({ experiment: experiment() }), events }))
    const page = mounted(EventFeed)
    await flushPromises()
    const times = page.find('[data-testid=times]')
    expect(times.attributes('aria-label')).toMatch(
      /^3×: 3 times between [\d.]+ s and [\d.]+ s\. Click to list them\.$/,
    )
    expect(times.text()).toBe('3×')
    expect(times.attributes('aria-expanded')).toBe('false')
    await times.trigger('click')
    expect(page.find('[data-testid=times]').attributes('aria-expanded')).toBe('true')
    const lines = page.findAll('li')
    expect(lines).toHaveLength(4)
    await lines[3]!.find('button').trigger('click')
    expect(useSelection().pinnedUs).toBe(events[2]!.timeUs)
  })
})

test('The feed can be narrowed to one type of event', async () => {
  installApp()
  const events = trace(
    voteNote('n1'),
    { kind: 'crashed', node: 'n2', incarnation: 1, lost: [] },
    voteNote('n4'),
  )
  useSession().handleFrames(frame({ events }))
  const page = mounted(EventFeed)
  await page
    .findAll('button')
    .find((button) => button.text() === 'Filter')!
    .trigger('click')
  const shownFor = async (type: string): Promise<string[]> => {
    await page.find('[aria-label="Filter by event type"]').setValue(type)
    await flushPromises()
    return page.findAll('li .text').map((line) => /n\d/.exec(line.text())![0])
  }
  expect(await shownFor('lifecycle')).toEqual(['n2'])
  expect(await shownFor('protocol')).toEqual(['n1', 'n4'])
  expect(await shownFor('faults')).toEqual([])
  expect(page.text()).toContain('No events match the filter.')
})

test("The end of a fault names its nodes, and is listed among each of those nodes' events", async () => {
  installApp()
  const crash = (fault: string, node: string) => ({
    ...injected({ kind: 'crash', target: node }, [node]),
    fault,
  })
  const effect = { ...noEffect, nodeDownUs: 2_000_000 }
  const end = (fault: string) => ({ kind: 'healed', fault, faultKind: 'crash', effect }) as const
  const events = trace(crash('f1', 'n1'), crash('f2', 'n3'), end('f2'), end('f1'))
  useSession().handleFrames(frame({ events }))
  const page = mounted(EventFeed)
  const shownEnds = async (): Promise<string[]> => {
    await flushPromises()
    return page.findAll('li .healed .text').map((line) => line.text().split(' · ')[0]!)
  }
  expect(await shownEnds()).toEqual(['The crash fault ends (n3)', 'The crash fault ends (n1)'])
  useSelection().feedNode = 'n1'
  expect(await shownEnds()).toEqual(['The crash fault ends (n1)'])
})

test('The feed keeps following when it grows during a scroll, and stops when the user scrolls up', async () => {
  installApp()
  const events = trace(voteNote('n1'), voteNote('n2'), voteNote('n4'))
  useSession().handleFrames(frame({ events: events.slice(0, 1) }))
  const page = mounted(EventFeed)
  const list = page.find('[data-testid=feed]')
  Object.defineProperty(list.element, 'scrollHeight', { value: 5_000 })
  const offersNewEvents = async (scrollTop: number, next: number): Promise<boolean> => {
    await flushPromises()
    list.element.scrollTop = scrollTop
    await list.trigger('scroll')
    useSession().handleFrames(frame({ events: [events[next]!] }))
    await flushPromises()
    return page.find('.newest').exists()
  }
  expect(await offersNewEvents(1_000, 1)).toBe(false)
  expect(await offersNewEvents(500, 2)).toBe(true)
})

test('The feed scrolls to the playhead when that moves, but not when a line is expanded', async () => {
  installApp()
  const events = trace(voteNote('n1'), voteNote('n1'), voteNote('n2'), voteNote('n4'))
  useSession().handleFrames(frame({ state: state({ experiment: experiment() }), events }))
  useSelection().pinnedUs = events.at(-1)!.timeUs
  const page = mounted(EventFeed)
  await flushPromises()
  const scrollTo = vi.spyOn(page.find('[data-testid=feed]').element, 'scrollTo')
  await page.find('[data-testid=times]').trigger('click')
  await flushPromises()
  expect(page.find('[data-testid=times]').attributes('aria-expanded')).toBe('true')
  expect(scrollTo).not.toHaveBeenCalled()
  useSelection().pinnedUs = events[2]!.timeUs
  await flushPromises()
  expect(scrollTo).toHaveBeenCalled()
})
