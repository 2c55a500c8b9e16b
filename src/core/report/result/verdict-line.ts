/** The checkers' verdict in a few words, as the chart gives it under "Consistency". */
import { countedWrongReads } from '../../narrative/counted-wrong-reads.ts'
import { formatText } from '../../text/format.ts'
import { checkName, labelledVerdicts, plainViolation } from '../../narrative/verdict-text.ts'
import { answerText } from '../../narrative/result/result-text.ts'
import { fitText, smallBold, textWidth } from '../../text/text-width.ts'
import type { ChartFrame } from './chart-frame.ts'
import type { ChartRow, ChartRun } from './chart-rows.ts'
import { iconAt, type IconName, type Tone } from './icons.ts'
import { element, label, type Content } from './markup.ts'

export interface VerdictLine {
  readonly icon: IconName
  readonly tone: Tone
  /** The wordings, the most informative first. */
  readonly texts: readonly string[]
  /** The whole answer. */
  readonly title: string
  /** The main violation, if it has a time. */
  readonly violation: { readonly atUs: number; readonly text: string } | null
}

export const verdictHeight = 22
const iconWidth = 19

/** Null without a result. */
export function verdictOf(run: ChartRun, frame: ChartFrame, isRunning: boolean): VerdictLine | null {
  if (run.result === null) return null
  const { data } = run.result
  const title = answerText(data, frame.language)
  const worded = (key: string): string => frame.text(`chart.verdict.${key}`)
  if (data.state === 'unknown') {
    const key = !isRunning ? 'undecided' : data.checks.length === 0 ? 'unchecked' : 'undecidedYet'
    return { icon: 'question', tone: 'unknown', texts: [worded(key)], title, violation: null }
  }
  if (data.state === 'safe') {
    const wrongReads = countedWrongReads(run, data.staleReads, isRunning)
    if (wrongReads === 'allowed')
      return { icon: 'tick', tone: 'good', texts: [worded('staleAllowed')], title, violation: null }
    if (wrongReads === 'unchecked')
      return { icon: 'question', tone: 'unknown', texts: [worded('undecidedYet')], title, violation: null }
    const isClear = data.staleReads === 0 && data.lostWrites === 0
    const texts = isRunning ? [worded('soFar')] : [...(isClear ? [worded('clear')] : []), worded('held')]
    return { icon: 'tick', tone: 'good', texts, title, violation: null }
  }
  const violated = (run.verdicts ?? []).filter(({ answer }) => answer === 'illegal')
  const candidates = run.isBesideRules ? labelledVerdicts(violated) : violated
  const { evidence } = run
  const checks = evidence?.kind === 'violation' ? [evidence.check, ...data.checks] : data.checks
  const [main] = checks.flatMap((id) => candidates.filter(({ check }) => check === id))
  const name = main && formatText(checkName(main.check, run.protocol ?? null), frame.language)
  const plain = main && plainViolation(main)
  const named = (key: string): string =>
    plain ? formatText(plain, frame.language) : frame.text(`chart.verdict.${key}`, { name: name! })
  const atUs = main?.atUs
  const ofRun =
    atUs === undefined ? null : { atUs, text: named(atUs > run.endUs ? 'violatedLater' : 'violated') }
  return {
    icon: 'octagon',
    tone: 'bad',
    texts: [...(name !== undefined && data.state === 'wrong' ? [named('violated')] : []), worded(data.state)],
    title,
    violation:
      evidence?.kind === 'read' ? { atUs: evidence.atUs, text: frame.text('labStep.evidence.flag') } : ofRun,
  }
}

/** The first wording that fits into `width`, after its icon. `y` is the baseline. */
export function drawVerdict(
  { icon, tone, texts, title }: VerdictLine,
  x: number,
  y: number,
  width: number,
): Content {
  const room = width - iconWidth
  const text =
    texts.find((one) => textWidth(one, smallBold) <= room) ?? fitText(texts.at(-1)!, room, smallBold)
  return element(
    'g',
    { 'data-testid': 'chart-verdict', 'data-tone': tone },
    element('title', {}, title),
    iconAt(icon, tone, x, y - 11.5, 14),
    label(`toned strong tone-${tone}`, x + iconWidth, y, text),
  )
}

/** The violation at its time, and the width that it takes. Its words come first if they fit, because the curve falls after it. */
export function drawViolation(
  { atUs, text }: NonNullable<VerdictLine['violation']>,
  frame: ChartFrame,
  y: number,
): { readonly content: Content; readonly from: number; readonly until: number } {
  const x = Math.max(frame.left, Math.min(frame.x(atUs) - 7, frame.right - 14))
  const [before, after] = [x - frame.left - 5, frame.right - x - iconWidth]
  const isAfter = textWidth(text, smallBold) > before && after >= before
  const shown = fitText(text, isAfter ? after : before, smallBold)
  const width = textWidth(shown, smallBold)
  return {
    content: [
      iconAt('octagon', 'bad', x, y - 11.5, 14),
      label(
        `toned strong haloed tone-bad${isAfter ? '' : ' end'}`,
        isAfter ? x + iconWidth : x - 5,
        y,
        shown,
      ),
    ],
    from: isAfter ? x : x - 5 - width,
    until: x + (isAfter ? iconWidth + width : 14),
  }
}

/** The verdict alone, in the plot. A violation stands at its time. */
export function verdictInPlot(
  verdict: VerdictLine | null,
  frame: ChartFrame,
  top: number,
  inset = 0,
): Content {
  if (verdict === null) return null
  const { violation, title } = verdict
  if (violation === null)
    return drawVerdict(verdict, frame.left + inset, top + 15.5, frame.right - frame.left - inset)
  return element(
    'g',
    { 'data-testid': 'chart-verdict', 'data-tone': 'bad' },
    element('title', {}, title),
    drawViolation(violation, frame, top + 15.5).content,
  )
}

/** The row of consistency for a run whose wrong reads cannot be counted, and for a folded chart. */
export function verdictRow(verdict: VerdictLine | null, frame: ChartFrame): ChartRow {
  return {
    heights: [verdictHeight, verdictHeight, verdictHeight],
    guideInset: null,
    draw: ({ top }) => [
      frame.legend(label('title', 0, top + 16, frame.text('chart.row.verdict'))),
      verdictInPlot(verdict, frame, top),
    ],
    figuresIn: () => [],
  }
}
