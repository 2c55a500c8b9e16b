/** The faults of a chart that has no room for a line each: thin bars in a few lanes, below their names. */
import { fitText, LabelLine, small, smallBold, textWidth } from '../../text/text-width.ts'
import type { ChartFault } from './chart-faults.ts'
import type { ChartFrame } from './chart-frame.ts'
import { actionOf, barHeight, barsOf, isHighlighted, type Bar, type FaultRows } from './fault-rows.ts'
import { element, label, outline, path, steps, type Box, type Content } from './markup.ts'

const height = 24
const lane = { top: 14, pitch: 4, height: 3, count: 3 }
const namedMax = 20
const nameWidthMin = 60
const gap = 8

/** Bars that overlap in time, and so are named together. */
interface Overlap {
  readonly bars: Bar[]
  readonly from: number
  until: number
}

/** It takes the place of `full`, the row with a line for each, and keeps its figures. */
export function sharedFaultRow(
  full: FaultRows,
  faults: readonly ChartFault[],
  frame: ChartFrame,
  activeUntilUs: number,
): FaultRows {
  const bars = barsOf(faults, frame, activeUntilUs).sort((a, b) => a.from - b.from)
  const ends = Array.from({ length: lane.count }, () => -Infinity)
  const lanes = bars.map(({ from, plannedUntil }) => {
    // Bars that touch would look like one.
    const free = ends.findIndex((end) => end + lane.height < from)
    const i = free < 0 ? ends.indexOf(Math.min(...ends)) : free
    ends[i] = Math.max(ends[i]!, plannedUntil)
    return i
  })
  const boxOf = ({ from, until }: Bar, i: number, top: number): Box => ({
    x: Math.round(from),
    y: top + lane.top + lanes[i]! * lane.pitch,
    width: Math.round(until - from),
    height: lane.height,
  })
  const healed = healedTogether(bars, frame)
  const action = healed && actionOf(healed, frame)

  function draw(top: number): Content {
    const solid = (isLit: boolean): string[] =>
      bars.flatMap((bar, i) =>
        !isPlanned(bar) && isHighlighted(bar.fault) === isLit ? outline(boxOf(bar, i, top)) : [],
      )
    const dashed = bars.flatMap((bar, i) => {
      const from = isPlanned(bar) ? bar.from : bar.until
      return from < bar.plannedUntil ? steps`M${from} ${boxOf(bar, i, top).y + 1.5}H${bar.plannedUntil}` : []
    })
    return element(
      'g',
      { 'data-testid': 'shared-faults' },
      path('shape faint tone-unknown', [...new Set(solid(false))].join('')),
      path('shape tone-fault', [...new Set(solid(true))].join('')),
      path('planned tone-fault', dashed.join('')),
      names(bars, action, frame, top + 10),
    )
  }

  return {
    ...full,
    count: 1,
    heights: [height, height, height],
    barsAt: (top) =>
      healed === null || action === null
        ? []
        : [
            {
              fault: healed.fault,
              box: { x: healed.from, y: top, width: healed.until - healed.from, height },
              action: { ...action, y: top, height: barHeight },
            },
          ],
    draw: ({ top }) => [frame.title('faults', top + 16), draw(top)],
  }
}

function isPlanned({ fault }: Bar): boolean {
  return fault.state === 'planned'
}

/** One bar for all that have a button. */
function healedTogether(bars: readonly Bar[], frame: ChartFrame): Bar | null {
  const active = bars.filter(({ fault }) => fault.actionWidth !== undefined)
  const [first] = active
  if (first === undefined || active.length === 1) return first ?? null
  const until = Math.max(...active.map((bar) => bar.until))
  const fault = {
    ...first.fault,
    ids: active.flatMap((bar) => bar.fault.ids),
    label: frame.text('terminal.faults', { count: active.length }),
    isAll: true,
  } as const
  return { fault, from: first.from, until, plannedUntil: until }
}

/** The latest faults that have begun choose their places first. Names that have no room are counted. */
function names(
  bars: readonly Bar[],
  action: Pick<Box, 'x' | 'width'> | null,
  frame: ChartFrame,
  y: number,
): Content {
  const line = new LabelLine(frame.left, frame.right)
  if (action !== null) line.take(action.x, action.x + action.width)
  const begun = overlapsOf(bars.filter((bar) => !isPlanned(bar)))
  const overlaps = [...begun.toReversed(), ...overlapsOf(bars.filter(isPlanned))]
  return overlaps.slice(0, namedMax).map(({ bars: own, from, until }) => {
    const isLit = own.some(({ fault }) => isHighlighted(fault))
    const font = isLit ? smallBold : small
    const all = [...new Set(own.map(({ fault }) => fault.label))].join(' · ')
    // Over another fault's bar, a name would be read as that fault's.
    const before = begun.findLast((other) => other.until < from)
    const left = before
      ? Math.min(from, Math.max(before.until, before.from + nameWidthMin) + gap)
      : frame.left
    const right = begun.find((other) => other.from > until)?.from ?? frame.right
    // The interventions share a bar, which is no fault.
    const faultCount = own.filter(({ fault }) => fault.marks === undefined).length
    const short =
      own.length > 1
        ? [frame.text('terminal.faults', { count: faultCount })]
        : [right - from - gap, until - from].map((room) => fitText(all, Math.max(nameWidthMin, room), font))
    for (const text of [all, ...short]) {
      const width = textWidth(text, font)
      const afterAction =
        action !== null && action.x + action.width < until ? action.x + action.width + gap : from
      const starts = [from, afterAction, until - width - gap / 2]
        .map((start) => Math.max(left, Math.min(start, right - width)))
        .filter((start) => start + width <= right + 0.5)
      const x = line.place(width, ...starts)
      if (x !== null) return label(isLit ? 'strong' : 'soft', x, y, text)
    }
    return null
  })
}

/** `bars` are in order of their starts. */
function overlapsOf(bars: readonly Bar[]): Overlap[] {
  const found: Overlap[] = []
  for (const bar of bars) {
    const last = found.at(-1)
    if (last === undefined || bar.from > last.until)
      found.push({ bars: [bar], from: bar.from, until: bar.until })
    else {
      last.bars.push(bar)
      last.until = Math.max(last.until, bar.until)
    }
  }
  return found
}
