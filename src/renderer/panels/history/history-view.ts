import { computed, ref, shallowRef, watch } from 'vue'
import type { RecordedHistory, RecordedOperation } from '../../../core/history/recorded-history.ts'
import { historyLanes } from './history-lanes.ts'
import { marksOf } from './history-marks.ts'
import { lanePxOf } from './history-scale.ts'
import { keysOf } from './operation-keys.ts'
import { createTimeAxis } from '../../kit/drawing/time-axis.ts'
import { windowAround, paddedWindow, minSpan, scrollToInclude } from './time-window.ts'
import { sortByAnswer } from '../../kit/verdict-state.ts'
import type { HistoryBand } from '../../../contract/history.ts'
import type { Verdict } from '../../../core/model/verdict.ts'

/** The parts of a history that its timeline reads. */
export interface HistoryContent {
  readonly operations: readonly RecordedOperation[]
  readonly verdicts: readonly Verdict[] | null
  /** Whether it is still being read or checked. */
  readonly isBusy: boolean
  readonly opened: {
    readonly name: string
    readonly clock: RecordedHistory['clock']
    readonly bands: readonly HistoryBand[]
    readonly operationCount: number
  } | null
}

/** The visible part of a history: which verdict, key, span of time and operation. */
export function createHistoryView(history: HistoryContent, { followsCounterexample = true } = {}) {
  /** The selected check; null selects the check with the worst verdict. */
  const check = ref<string | null>(null)
  /** The only key that is shown; null shows all keys. */
  const key = ref<string | null>(null)
  /** The scroll offset of the lanes and the height available to them, in pixels. */
  const top = ref(0)
  const height = ref(400)
  const focused = ref<number | null>(null)
  /** The operations that the hovered text refers to. */
  const highlighted = shallowRef<ReadonlySet<number>>(new Set())

  const verdicts = computed(() => sortByAnswer(history.verdicts ?? []))
  const verdict = computed(
    () => verdicts.value.find((item) => item.check === check.value) ?? verdicts.value[0] ?? null,
  )
  const marks = computed(() => marksOf(verdict.value, history.operations))
  const lanes = computed(() => {
    const pinnedIndexes = followsCounterexample ? marks.value.counterexample : []
    const first = new Set(pinnedIndexes.map((index) => history.operations[index]!.process))
    return historyLanes(history.operations, first, isShown)
  })
  function isShown(item: RecordedOperation): boolean {
    return key.value === null || keysOf(item).includes(key.value)
  }
  const lanePx = computed(() =>
    lanePxOf(lanes.value.lanes.length, height.value, marks.value.cycle.length > 0),
  )
  const topMax = computed(() => Math.max(0, lanes.value.lanes.length * lanePx.value - height.value))
  const axis = createTimeAxis(
    () => paddedWindow(lanes.value),
    () => minSpan(lanes.value),
  )

  // A new history is first shown in full; a violation then zooms to its counterexample.
  watch(
    () => history.operations,
    () => {
      check.value = key.value = focused.value = null
      fit()
    },
  )
  watch(verdict, (current) => {
    if (followsCounterexample && current?.answer === 'illegal') showCounterexample()
  })

  function fit(): void {
    axis.showAll()
    top.value = 0
  }

  function showCounterexample(): void {
    const found = marks.value.counterexample.map((index) => history.operations[index]!)
    if (found.length === 0) return
    key.value = null
    const ends = found.map((item) => (Number.isFinite(item.return) ? item.return : item.call))
    axis.show(windowAround(Math.min(...found.map(({ call }) => call)), Math.max(...ends), lanes.value))
    top.value = 0
  }

  function scroll(to: number): void {
    top.value = Math.min(topMax.value, Math.max(0, to))
  }

  /** Focuses an operation, and scrolls as little as possible to show it. */
  function focus(index: number | null): void {
    focused.value = index
    if (index === null) return
    const lane = lanes.value.laneOf[index] ?? -1
    if (lane < 0) return
    const bars = lanes.value.lanes[lane]!
    const position = lanes.value.positionOf[index]!
    axis.show(scrollToInclude(axis.window.value, bars.starts[position]!, bars.ends[position]!, lanes.value))
    const y = lane * lanePx.value
    if (y < top.value) scroll(y)
    else if (y + lanePx.value > top.value + height.value) scroll(y + lanePx.value - height.value)
  }

  /** Focuses the next or previous operation of the counterexample in call order, wrapping around. */
  function stepCounterexample(direction: 1 | -1): void {
    const { counterexample } = marks.value
    if (counterexample.length === 0) return
    const at = counterexample.indexOf(focused.value ?? -1)
    const next = at === -1 ? (direction === 1 ? 0 : -1) : (at + direction) % counterexample.length
    focus(counterexample.at(next)!)
  }

  const viewport = { ...axis, top, height, topMax, lanePx, lanes, marks, focused, highlighted }
  const actions = { fit, showCounterexample, scroll, focus, stepCounterexample }
  return { check, key, verdicts, verdict, ...viewport, ...actions }
}
