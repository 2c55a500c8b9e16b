/** Tests each quotation against the trace, and against the run without faults. */
import type { Measures } from '../../../src/core/measure/measures.ts'
import type { Expect, ObservedRun } from './observed-run.ts'
import { isRounded } from './row-checks.ts'

/** A note of a node in English, or the reason for which a request failed. `key` is equal for those of one form. */
export interface LogLine {
  readonly timeUs: number
  readonly key: string
  readonly text: string
}

const itemPattern = /^([\d.]+) s: (.*?)(?: \(and (\d+) more like it\))?\.$/

const bare = (text: string): string => text.replace(/\.$/, '').replace(/^A /, 'a ')
const shapeOf = (text: string): string => bare(text).replaceAll(/\d+/g, '0')

/** `quoted` are the items of the list. `faultless` gives what is said after start-up in the run without faults. */
export function checkQuotations(
  run: ObservedRun,
  { said, saidWithoutFaults, worst }: Measures,
  quoted: readonly string[],
  log: { readonly own: readonly LogLine[]; readonly faultless: () => readonly LogLine[] },
  expect: Expect,
): void {
  if (quoted.length === 0) return
  const { fromUs, untilUs } = said!
  expect(fromUs <= worst!.fromUs && untilUs === worst!.untilUs, 'quotation: its period', said)
  const inPeriod = log.own.filter(({ timeUs }) => fromUs <= timeUs && timeUs < untilUs)
  // The notes of a Byzantine node are not counted, nor the role in which a node starts.
  const isCounted = ({ timeUs }: LogLine): boolean =>
    !run.activeFaults(timeUs).some(({ faultKind }) => faultKind === 'byzantine') &&
    !run.events('started').some((event) => event.timeUs === timeUs)
  for (const sentence of quoted) {
    const [time, text, others = '0'] = itemPattern.exec(sentence)!.slice(1) as [string, string, string?]
    const source = inPeriod.find(
      (item) => bare(item.text) === bare(text) && isRounded(time, 's', item.timeUs),
    )
    expect(source !== undefined, 'quotation: nobody said that then', sentence)
    const count = Number(others) + 1
    const isAlike = (item: LogLine): boolean => shapeOf(item.text) === shapeOf(text)
    const [least, most] = [
      inPeriod.filter(isAlike).filter(isCounted),
      inPeriod.filter(({ key }) => key === source?.key),
    ]
    expect(least.length <= count && count <= most.length, 'quotation: its number', [
      sentence,
      least.length,
      most.length,
    ])
    if (saidWithoutFaults === undefined) continue
    const usual = log.faultless().filter(isAlike).length
    expect(count > 2 * usual, 'quotation: also said without faults', [sentence, usual])
  }
}
