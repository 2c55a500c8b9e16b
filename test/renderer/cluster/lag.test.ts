/** A screen that trails its run says so. */
import { flushPromises } from '@vue/test-utils'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { SessionFrame } from '../../../src/contract/session.ts'
import { layoutChart } from '../../../src/core/report/result/chart.ts'
import { markupText } from '../../../src/core/report/result/markup.ts'
import LagNote from '../../../src/renderer/panels/stage/LagNote.vue'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { installApp, mounted } from '../mounted.ts'
import { frame, state } from '../samples.ts'

const second = 1_000_000
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] }))
afterEach(() => void vi.useRealTimers())

/** The note, `seconds` after the last of these frames. */
async function noteAfter(seconds: number, ...frames: Partial<SessionFrame>[]): Promise<string> {
  installApp()
  const note = mounted(LagNote)
  for (const change of frames) {
    useSession().handleFrames(frame(change))
    await flushPromises()
  }
  await vi.advanceTimersByTimeAsync(1000 * seconds)
  return note.text()
}

test('the note says how far a frozen picture is behind, in the time of the run', async () => {
  expect(await noteAfter(1, {})).toBe('')
  expect(await noteAfter(40, {})).toBe('The picture is 40.0 s behind')
  expect(await noteAfter(40, { state: state({ speed: 0.1 }) })).toBe('The picture is 4.0 s behind')
  expect(await noteAfter(40, { state: state({ phase: 'paused' }) })).toBe('')
})

test("frames that arrive late count, and a host's other time of day does not", async () => {
  const hostMs = (): number => Date.now() - 3_600_000
  expect(await noteAfter(1, { takenAtMs: hostMs() })).toBe('')
  expect(await noteAfter(1, { takenAtMs: hostMs() }, { takenAtMs: hostMs() - 9_000 })).toBe(
    'The picture is 10.0 s behind',
  )
})

test('the note says how far the charts are behind', async () => {
  const late = { state: state({ nowUs: 20 * second }), measuredUs: 2 * second }
  expect(await noteAfter(1, late)).toBe('The charts are 18.0 s behind')
})

test('a chart hatches the time that is not measured, and the time that is not checked', () => {
  const run = { measures: null, result: null, verdicts: null, faults: [], endUs: 10 * second }
  const coverage = { measuredUs: 6 * second, checkedUs: 4 * second }
  const chart = layoutChart(run, { width: 1_000, gutter: 0, language: 'en', nowUs: 8 * second, coverage })
  const hatches = markupText(chart.draw()).matchAll(/data-unmeasured="(\w+)"><path[^>]* d="M(\d+) \d+h(\d+)/g)
  expect([...hatches].map((match) => match.slice(1).join(' '))).toEqual([
    'requests 600 200',
    'consistency 400 400',
  ])
})
