/**
 * Draws a cross on a run's consistency chart at the time of each violation, with the name of the violated check. The main
 * violation is the one that the result's text is about. The names of the others must not overlap it or each other, so each
 * tries three lines of text and both sides of its cross. All lengths are in pixels.
 */
import { checkName } from '../../narrative/verdict-text.ts'
import { formatText } from '../../text/format.ts'
import { LabelLine, smallBold, textWidth } from '../../text/text-width.ts'
import type { ChartFrame } from './chart-frame.ts'
import type { ChartRun } from './chart-rows.ts'
import { violationMarks, type ViolationMark } from './consistency-row.ts'
import type { CurvePlot } from './curve-plot.ts'
import { iconAt } from './icons.ts'
import { element, label, type Content } from './markup.ts'
import { drawViolation, type VerdictLine } from './verdict-line.ts'

export interface Crosses {
  readonly content: Content
  /** The right end of the last cross or name. */
  readonly until: number
}

/** One of the three lines on which a cross and its name can stand. `room` tracks which parts of it are taken. */
interface TextLine {
  readonly baseline: number
  readonly room: LabelLine
}

const crossSize = 14
const nameGap = 5
const linePitch = 16
const crossAboveBaseline = 11.5
/** A baseline this far below a point centres the text on that point. */
const centringOffset = 4
/** The middle line keeps this distance from the plot's bottom, which has a line of its own. */
const footRoom = 24

/** The main violation takes the middle line. Another one is left out if no line has room for its name. */
export function violationCrosses(
  run: ChartRun,
  violation: VerdictLine['violation'],
  plot: CurvePlot,
  frame: ChartFrame,
): Crosses {
  const baseline = Math.min(plot.bottom - footRoom, plot.y(0.5) + centringOffset)
  const middle = { baseline, room: new LabelLine(frame.left, frame.right) }
  const upper = { baseline: baseline - linePitch, room: new LabelLine(frame.left, frame.right) }
  const linesByPreference = [middle, plot.foot, upper]
  const main = violation && drawViolation(violation, frame, baseline)
  if (main !== null) middle.room.take(main.from, main.until)
  const isAtMain = ({ atUs }: ViolationMark): boolean =>
    violation !== null && Math.abs(frame.x(atUs) - frame.x(violation.atUs)) < crossSize
  // The marks' own boxes are not used here, so their row does not matter.
  const anyRow = { top: 0, height: 0 }
  const others = violationMarks(run, frame, anyRow)
    .filter((mark) => !isAtMain(mark))
    .flatMap((mark) => namedCross(mark, namesOf(mark, run, frame), linesByPreference, frame) ?? [])
  const all = main === null ? others : [...others, main]
  return { content: all.map(({ content }) => content), until: Math.max(0, ...all.map(({ until }) => until)) }
}

/** The texts that can name a cross, the longest first. One cross stands for `count` violations that are close in time. */
function namesOf({ check, count }: ViolationMark, run: ChartRun, frame: ChartFrame): string[] {
  const name = formatText(checkName(check, run.protocol ?? null), frame.language)
  const key = count > 1 ? 'chart.verdict.violatedWithOthers' : 'chart.verdict.violated'
  const othersCount = count - 1
  return [frame.text(key, { name, count: othersCount }), name]
}

/** Draws the cross with the first name that fits on one of the lines, to its right or left, and takes that room. */
function namedCross(
  mark: ViolationMark,
  names: readonly string[],
  lines: readonly TextLine[],
  frame: ChartFrame,
): Crosses | null {
  const x = Math.max(frame.left, Math.min(frame.x(mark.atUs) - crossSize / 2, frame.right - crossSize))
  const places = names.flatMap((name) => {
    const width = textWidth(name, smallBold) + nameGap
    const sides = [
      { from: x, until: x + crossSize + width, anchor: '', nameX: x + crossSize + nameGap },
      { from: x - width, until: x + crossSize, anchor: ' end', nameX: x - nameGap },
    ].filter(({ from, until }) => from >= frame.left && until <= frame.right)
    return lines.flatMap((line) => sides.map((side) => ({ name, line, ...side })))
  })
  const place = places.find(({ line, from, until }) => line.room.isFree(from, until))
  if (place === undefined) return null
  const { name, line, from, until, anchor, nameX } = place
  line.room.take(from, until)
  const content = element(
    'g',
    {},
    element('title', {}, mark.label),
    iconAt('octagon', 'bad', x, line.baseline - crossAboveBaseline, crossSize),
    label(`toned strong haloed tone-bad${anchor}`, nameX, line.baseline, name),
  )
  return { content, until }
}
