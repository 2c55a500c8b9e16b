/** Tests the three answers of docs/verdicts.md, in their fields and in their English. */
import type { Measures } from '../../../src/core/measure/measures.ts'
import type { ResultText } from '../../../src/core/narrative/result/result-text.ts'
import { curveArea } from './curve-area.ts'
import { checkCounts, countsOf } from './figure-checks.ts'
import { gapsIn, isAnswered, isMissed, isSuccess, lengthUs, overlaps } from './observed-run.ts'
import type { Expect, ObservedRun, Period, Request } from './observed-run.ts'
import { isByHand } from './move-checks.ts'
import { isRounded } from './row-checks.ts'

/** A sentence, and its test on the captured parts. */
export type Sentence = readonly [RegExp, (...parts: string[]) => boolean]

const time = '([\\d.]+) (m?s)'
const dated = 'from [\\d.]+ to [\\d.]+ s'
const stretches = `(?:in \\d+ stretches, the last )?${dated}(?:(?:,| and) ${dated})*`
const datesIn = (text: string): string[] => text.match(new RegExp(dated, 'g'))!
const unserved = '(?:was|were) not served'

/** Every part of the text must be a known sentence, so that new wording cannot go unchecked. */
export function checkText(
  text: string,
  sentences: readonly Sentence[],
  question: string,
  expect: Expect,
): void {
  let rest = text
  for (const [pattern, holds] of sentences) {
    // A sentence may stand twice: for the harm, and for the other times of its kind.
    const everywhere = new RegExp(pattern, `${pattern.flags}g`)
    for (const match of rest.matchAll(everywhere))
      expect(holds(...match.slice(1)), `${question}: ${match[0].replaceAll(/\d+(\.\d+)?/g, 'N')}`, text)
    rest = rest.replace(everywhere, '')
  }
  expect(/^[ .]*$/.test(rest), `${question}: a sentence that the checker does not know`, rest)
}

export function checkServiceAnswer(
  run: ObservedRun,
  measures: Measures,
  answer: ResultText['service'],
  expect: Expect,
): void {
  const { state, period, harm, outage, clients } = answer
  const counts = countsOf(run.requestsAtEnd)
  const missed = run.requestsAtEnd.filter(isMissed)
  const startupUs = Math.round((measures.startupMs ?? 0) * 1000)
  const outages = measures.outages
  const isHarm = ({ fromUs }: Period): boolean => harm?.kind === 'outage' && harm.fromUs === fromUs
  const others = outages.filter((one) => !one.isOpen && !isHarm(one))
  const withOutcome = (outcome: string): Request[] =>
    run.requests.filter((item) => run.outcomeOf(item) === outcome)
  const rejected = withOutcome('refused').filter(isAnswered)
  const failedCount = withOutcome('refused').length - rejected.length + withOutcome('unanswered').length
  const isCount = (outcome: string, count: string, early = '0'): boolean =>
    Number(count) === withOutcome(outcome).length &&
    Number(early) ===
      withOutcome(outcome).filter(
        (item) => isMissed(item) && item.fromUs < startupUs && item.untilUs <= startupUs + run.deadlineUs,
      ).length
  const stated = [...answer.text.matchAll(/(\d+) (?:requests? )?(?:still waiting|unanswered|refused|slow)/g)]
  const statedCount = stated.reduce((sum, [, count]) => sum + Number(count), 0)
  expect(
    state === 'unknown' || statedCount === run.requestsAtEnd.length - withOutcome('onTime').length,
    'service: requests left out',
    answer.text,
  )
  checkCounts(run, answer, expect)
  const expectOfState = (holds: boolean): void => expect(holds, `service: ${state}`, answer)
  if (state === 'served') expectOfState(missed.every(({ fromUs }) => fromUs < startupUs))
  else if (state !== 'unknown')
    expectOfState(state !== 'overloaded' && [...missed, ...outages].some((item) => overlaps(item, period!)))
  if (state === 'outage' || state === 'paused')
    expectOfState(run.successesIn(outage ?? period!).every(isMissed))
  if (state === 'paused') expectOfState(failedCount === 0)
  if (state === 'slow')
    expectOfState(
      counts.slow > 0 &&
        !run.certainOutages.some((outage) => outage.fromUs >= startupUs && 3 * lengthUs(outage) > run.endUs),
    )

  const isDeadline = (number: string, unit: string): boolean =>
    Number(number) * (unit === 's' ? 1e6 : 1e3) === run.deadlineUs
  // Each named client went without a success on time for at least half of the stated time, and one for all of it.
  const longestWaitUs = (id: string): number => {
    const served = run.requests.filter(
      (item) => item.client === id && isSuccess(item) && !isMissed(item) && item.untilUs <= run.endUs,
    )
    const waits = gapsIn({ fromUs: 0, untilUs: run.endUs }, served).filter((wait) => overlaps(wait, period!))
    return Math.max(0, ...waits.map(lengthUs))
  }
  const isStranded = (names: string, number: string, unit: string, from: string, until: string): boolean => {
    const { us } = measures.worst!.stranded!
    const span = { fromUs: 1e6 * Number(from) - 5_000, untilUs: 1e6 * Number(until) + 5_000 }
    const isDated = lengthUs(span) >= us && overlaps(span, period!) && span.untilUs <= run.endUs + 10_000
    const isNamed = names === `${clients.length} clients` || names.match(/c\d+/g)?.join() === clients.join()
    const waitsUs = clients.map(longestWaitUs)
    return (
      isNamed &&
      isDated &&
      isRounded(number, unit, us) &&
      Math.max(...waitsUs) >= us &&
      2 * Math.min(...waitsUs) >= us
    )
  }
  const periodText = ({ fromUs, untilUs }: Period): string =>
    `from ${(fromUs / 1e6).toFixed(2)} to ${(untilUs / 1e6).toFixed(2)} s`
  const areUnserved = (names: string, when: string): boolean =>
    measures.unservedKeys!.some(
      (span) =>
        when === periodText(span) &&
        [`${span.keys.length} keys`, span.keys.join(' ')].includes(names.replaceAll(/,| and/g, '')) &&
        span.keys.every((key) => missed.some((item) => item.keys.includes(key) && overlaps(item, span))) &&
        !run.successesIn(span).some(({ keys }) => span.keys.includes(keys[0]!)),
    )
  const ofKind = (kind: string): Request[] =>
    run.requestsAtEnd.filter(({ isRead }) => isRead === (kind === 'reads'))
  checkText(
    answer.text,
    [
      [/Unknown\. Too few requests were answered to tell/, () => measures.availability === null],
      [
        /Unknown, 0 requests\. No request was sent before the workload ended/,
        () => run.requests.length === 0,
      ],
      [
        new RegExp(`^(Yes, only )?${time} lost(, never recovered)?`),
        (yes, number, unit, never) =>
          isRounded(number, unit, 1000 * measures.lostMs!) &&
          (yes !== undefined) === (state === 'served') &&
          (never === undefined || outages.at(-1)!.isOpen),
      ],
      [/^No time lost/, () => state !== 'served' && measures.lostMs === 0],
      [
        /^Yes, no time lost( after start-up)?/,
        (after) => state === 'served' && !measures.lostMs && (after !== undefined) === missed.length > 0,
      ],
      [
        new RegExp(`(?:All (\\d+) requests were|The only request was) on time, within ${time}`),
        (count = '1', number, unit) =>
          missed.length + rejected.length === 0 &&
          Number(count) === counts.onTime &&
          isDeadline(number, unit),
      ],
      [
        new RegExp(`However, (\\w+) waited for ${time}, from ${time} on`),
        (client, number, unit, from, fromUnit) =>
          run.requests.some((item) => {
            const wait = {
              fromUs: Math.max(item.fromUs, startupUs),
              untilUs: Math.min(item.untilUs, run.endUs),
            }
            const isAsStated =
              isRounded(number, unit, lengthUs(wait)) && isRounded(from, fromUnit, wait.fromUs)
            return item.client === client && isAsStated
          }),
      ],
      [
        new RegExp(`No request succeeded (${dated}), an outage of ${time}`),
        (when, number, unit) =>
          isHarm(outage!) && when === periodText(outage!) && isRounded(number, unit, lengthUs(outage!)),
      ],
      [
        /The other ([\d.]+)\ss was lost outside the (outages?)/,
        (number, noun) =>
          isRounded(
            number,
            's',
            outages.reduce((us, one) => us - lengthUs(one), 1000 * measures.lostMs!),
          ) && (noun === 'outage') === (outages.length === 1),
      ],
      [
        new RegExp(`(?:Another outage|Other outages|An outage|Outages) lasted (${dated}(?: and ${dated})?)`),
        (periods) => periods === others.map(periodText).join(' and '),
      ],
      [
        new RegExp(`There were (\\d+) (?:other )?outages, the longest (${dated})`),
        (count, longest) =>
          Number(count) === others.length &&
          longest === periodText(others.toSorted((a, b) => lengthUs(b) - lengthUs(a))[0]!),
      ],
      [
        new RegExp(`No request for (.+?) succeeded (${stretches})`),
        (names, all) => datesIn(all).every((when) => areUnserved(names, when)),
      ],
      [
        new RegExp(`No (read|write) succeeded (${stretches}), although \\w+ could be served`),
        (kind, all) =>
          datesIn(all).every((when) =>
            measures.unservedKinds!.some(
              (lapse) =>
                when === periodText(lapse) &&
                ofKind(`${kind}s`).some((item) => isMissed(item) && overlaps(item, lapse)) &&
                !run.successesIn(lapse).some(({ isRead }) => isRead === (kind === 'read')),
            ),
          ),
      ],
      [
        new RegExp(`No request succeeded from ${time} to the end at ${time}`),
        (number, unit, end, endUnit) =>
          isRounded(number, unit, outages.at(-1)!.fromUs) &&
          isRounded(end, endUnit, run.endUs) &&
          outages.at(-1)!.untilUs === run.endUs,
      ],
      [/No request succeeded/, () => withOutcome('onTime').length + withOutcome('slow').length === 0],
      [
        new RegExp(
          `(c\\d.*?|\\d+ clients) ${unserved} for (?:up to )?${time} between ([\\d.]+) and ([\\d.]+) s`,
        ),
        isStranded,
      ],
      [
        new RegExp(`On average, ([\\d.]+) % of the clients were served on time (${dated})`),
        (percent, when) =>
          when === periodText(harm!) &&
          Math.abs(Number(percent) - 100 * curveArea(measures.curves!.served, harm!).share) < 0.101,
      ],
      [
        /In the whole run, (\d+) of (\d+) (reads|writes) were not on time/,
        (part, whole, kind) =>
          Number(part) === ofKind(kind).filter(isMissed).length && Number(whole) === ofKind(kind).length,
      ],
      [
        new RegExp(`From ${time} to the end, the cluster lacked the nodes to serve`),
        (number, unit) =>
          isRounded(number, unit, measures.quorum!.findLast((span) => span.state !== 'lost')?.untilUs ?? 0),
      ],
      [
        /(\d+) (?:requests? )?still waiting at the end,?/,
        (count) => Number(count) === withOutcome('waiting').length,
      ],
      [
        /(\d+) (?:requests? )?unanswered(?: \((\d+) at start-up\))?,?/,
        (count, early) => isCount('unanswered', count, early),
      ],
      [
        /(\d+) (?:requests? )?refused or aborted(?: \((\d+) at start-up\))?(?: \((?:(\d+) with )?“(.*)”\))?,?/,
        (count, early, part = count, reasons) =>
          isCount('refused', count, early) &&
          (reasons === undefined ||
            withOutcome('refused').filter(({ reason }) => reasons.split('” or “').includes(reason)).length ===
              Number(part)),
      ],
      [
        new RegExp(`(\\d+) (?:requests? )?slow \\(over ${time}(?:; (\\d+) at start-up)?\\),?`),
        (count, number, unit, early) => isCount('slow', count, early) && isDeadline(number, unit),
      ],
      [/none unanswered/, () => withOutcome('slow').length === missed.length],
      [
        new RegExp(`the rest within ${time}`),
        (number, unit) => counts.onTime > 0 && isDeadline(number, unit),
      ],
    ],
    'service',
    expect,
  )
}

export interface CheckAnswer {
  readonly check: string
  readonly answer: string
  readonly promised?: false
  readonly atUs?: number
}

export function checkDataAnswer(
  run: ObservedRun,
  verdicts: readonly CheckAnswer[],
  answer: ResultText['data'],
  expect: Expect,
): void {
  const safety = verdicts.filter(({ check }) => check !== 'liveness')
  const withAnswer = (wanted: string): CheckAnswer[] => safety.filter((verdict) => verdict.answer === wanted)
  const violated = withAnswer('illegal')
  const { stale, lost, unreadKeys, isDecidable } = missedWrites(run)
  const { state, count, text } = answer
  const expectOfState = (holds: boolean): void => expect(holds, `data: ${state}`, answer)
  if (state === 'safe')
    expectOfState(violated.length + withAnswer('unknown').length + lost + unreadKeys.length === 0)
  if (state === 'wrong') expectOfState(violated.length > 0)
  const isUnread = text.includes('the data was not read back')
  if (state === 'unknown')
    expectOfState(
      violated.length + lost === 0 && (isUnread || withAnswer('unknown').length + unreadKeys.length > 0),
    )
  expect(
    answer.allowed === (violated.length > 0 && violated.every(({ promised }) => promised === false)),
    'data: allowed',
    answer,
  )
  const written = run.requests.filter(({ isRead, outcome }) => !isRead && outcome === 'ok')
  for (const key of answer.lostKeys)
    expect(
      run.notes('unrecoverable').some((note) => note['key'] === key) &&
        written.some(({ keys }) => keys.includes(key)),
      'data: lost key',
      key,
    )
  if (isDecidable) expect((answer.staleReads ?? Infinity) >= stale, 'data: stale reads', { stale, answer })

  const stated: [RegExp, boolean][] = [
    [/\b0 writes lost|no lost write was found/, lost === 0 && state === 'safe'],
    [/Every read saw the latest write|No read was (found to be )?stale/, stale === 0],
    [
      /No, (at least )?\d+ (writes?|entry|entries) (lost|discarded)/,
      count <= written.length && (violated.length + stale > 0 || !isDecidable || /discarded/.test(text)),
    ],
    [/\d+ keys? lost/, count === answer.lostKeys.length],
    [/\d+ keys? (unreadable|not read back)/, count <= unreadKeys.length],
    [/the data was not read back/, run.finalReads.length === 0 || !run.finalReads.every(isAnswered)],
    [/\d+ stale reads?/, count === answer.staleReads && violated.length > 0],
    [/\d+ checks? failed/, count === violated.length],
    [/\d+ checks? not decided/, count === withAnswer('unknown').length],
    [/The settings allow this|is not guaranteed/, violated.every(({ promised }) => promised === false)],
    [/No data is stored/, written.length === 0],
  ]
  for (const [pattern, holds] of stated)
    if (pattern.test(text)) expect(holds, `data: ${pattern.source}`, { answer, stale, lost })
  if (state !== 'safe' && !/^(No\. |Unknown\.|Unknown, (nothing|the data))/.test(text))
    expect(Number(/\d+/.exec(text)?.[0]) === count, 'data: the count in the text', answer)
  if (run.experiment.workload.kind === 'set' && run.finalReads.some(isAnswered) && answer.lostWrites !== null)
    expect(answer.lostWrites >= lost, 'data: lost additions', { lost, answer })
}

/**
 * Lower bounds by the plainest definitions, for registers with distinct values and for sets. A read is stale if it misses
 * a write that was acknowledged before it began, and that followed the write of the value that it shows. A write is lost
 * if every final read of its key misses it.
 */
function missedWrites(run: ObservedRun): {
  stale: number
  lost: number
  unreadKeys: string[]
  isDecidable: boolean
} {
  const isDecidable = ['register', 'kv', 'set'].includes(run.experiment.workload.kind)
  const updates = run.requests.filter(({ isRead }) => !isRead)
  const acknowledged = updates.filter(({ outcome, result }) => outcome === 'ok' && result !== false)
  const misses = (read: Request, write: Request): boolean => {
    if (!isDecidable || read.keys[0] !== write.keys[0] || write.untilUs >= read.fromUs) return false
    if (write.f === 'add') return !(read.result as number[]).includes(write.input.element!)
    const sources = updates.filter(
      ({ keys, input }) => keys[0] === read.keys[0] && (input.value ?? input.to) === read.result,
    )
    if (read.result !== null && sources.length === 0) return false
    return sources.every(({ outcome, untilUs }) => outcome === 'ok' && untilUs < write.fromUs)
  }
  const isSuccessfulRead = ({ isRead, outcome }: Request): boolean => isRead && outcome === 'ok'
  const finalReadsOf = (key: string): Request[] =>
    run.finalReads.filter(({ keys }) => keys.length === 0 || keys.includes(key))
  const isLost = (write: Request): boolean => {
    const reads = finalReadsOf(write.keys[0]!).filter(isSuccessfulRead)
    return reads.length > 0 && reads.every((read) => misses(read, write))
  }
  const keys = [...new Set(acknowledged.flatMap((write) => write.keys))]
  return {
    stale: [...run.requests, ...run.finalReads].filter(
      (read) => isSuccessfulRead(read) && acknowledged.some((write) => misses(read, write)),
    ).length,
    lost: acknowledged.filter(isLost).length,
    unreadKeys: keys.filter(
      (key) =>
        finalReadsOf(key).some(({ isRead }) => isRead) &&
        finalReadsOf(key).every(({ outcome }) => outcome !== 'ok'),
    ),
    isDecidable,
  }
}

/** A re-run with only some of the faults, and its answer about the data. */
export type Rerun = (faults: readonly string[]) => {
  readonly run: ObservedRun
  /** The kind of the check's violation, if it has one. */
  readonly violationOf: (check: string) => string | undefined
  readonly isDamaged: () => boolean
}

export function checkWhyAnswer(
  run: ObservedRun,
  measures: Measures,
  { data, service, why }: ResultText,
  rerun: Rerun,
  expect: Expect,
): void {
  // Such an answer claims nothing of re-runs; `checkMovesInForce` tests it.
  if (isByHand(run)) return
  const ids = run.faults.map(({ fault }) => fault)
  const named = run.faults.filter(({ fault }) => why.faults.includes(fault))
  const isAboutData = data.state === 'lost' || data.state === 'wrong'
  const expectOfState = (holds: boolean): void => expect(holds, `why: ${why.state}`, why)
  const isDisrupted = ({ run: other }: ReturnType<Rerun>): boolean =>
    other.requestsAtEnd.some(isMissed) ||
    (service.outage !== undefined && other.faults.length + other.events('intervened').length > 0)
  const reproduces = (faults: readonly string[]): boolean =>
    data.state === 'wrong'
      ? rerun(faults).violationOf(data.checks[0]!) !== undefined
      : isAboutData
        ? rerun(faults).isDamaged()
        : isDisrupted(rerun(faults))
  expectOfState(named.length === why.faults.length)
  if (why.state === 'nothing') expectOfState(!isAboutData && service.state === 'served')
  if (why.state === 'no-fault') expectOfState(reproduces([]))
  if (why.state === 'one' || why.state === 'together')
    expectOfState(reproduces(why.faults) && (named.length === 1) === (why.state === 'one'))
  if (why.state === 'either') {
    const { sets } = (isAboutData ? measures.dataBlame : measures.serviceBlame)!
    const saysAlone = /enough alone/.test(why.text) && !/sets is enough/.test(why.text)
    expectOfState((saysAlone ? why.faults.map((id) => [id]) : sets).every(reproduces))
  }
  // These sentences name faults without blaming them.
  const blaming = why.text.replace(
    /(Before the violation:|Also active|(Also i|I)n force:|Clients (also )?(lost|began to lose) time|The damage first showed|This came after) .*?\.(?: |$)/g,
    '',
  )
  for (const [, kind, node, from] of why.text.matchAll(
    /the (crash|pause|wipe) of (n\d+)(?: \([^)]*\))? from ([\d.]+)/g,
  ))
    expect(
      run.faults.some(
        ({ faultKind, targets, fromUs }) =>
          faultKind === kind && targets.includes(node!) && isRounded(from!, 's', fromUs),
      ),
      'why: the period of a fault',
      why,
    )
  const count = /(\d+) faults \(/.exec(blaming)?.[1]
  if (count !== undefined) expect(Number(count) === named.length, 'why: number of faults', why)
  for (const [, kind, node] of blaming.matchAll(/[Tt]he (crash|pause|wipe) of (n\d+)/g))
    expect(
      named.some(({ faultKind, targets }) => faultKind === kind && targets.includes(node!)),
      'why: named fault',
      why,
    )
  if (/One slow request/.test(why.text))
    expect(run.requestsAtEnd.filter(isMissed).length === 1, 'why: one slow request')
  if (/No fault was injected|Only moves/.test(why.text))
    expect(ids.length === 0, 'why: no fault was injected')

  const results = why.effects.map(({ fault, text }) => ({ fault, text: text.replace('without it: ', '') }))
  for (const { fault, text } of results) {
    const { run: other, violationOf, isDamaged } = rerun(ids.filter((id) => id !== fault))
    const missed = other.requestsAtEnd.filter(isMissed)
    const outages = other.certainOutages.filter(({ fromUs }) => fromUs >= measures.startupMs! * 1000)
    const canLast = (number: string, unit: string): boolean =>
      gapsIn(
        { fromUs: 0, untilUs: other.endUs },
        other.requests.filter(isSuccess).map(({ untilUs }) => ({ fromUs: untilUs, untilUs })),
      ).some(
        (silence) =>
          lengthUs(silence) > Number(number) * (unit === 's' ? 1e6 : 1e3) ||
          isRounded(number, unit, lengthUs(silence)),
      ) &&
      outages.every(
        (outage) =>
          !overlaps(outage, service.harm!) ||
          lengthUs(outage) < Number(number) * (unit === 's' ? 1e6 : 1e3) ||
          isRounded(number, unit, lengthUs(outage)),
      )
    checkText(
      text,
      [
        [new RegExp(`outage of ${time}`), (number, unit) => canLast(number, unit)],
        [/no outage here/, () => !outages.some((outage) => overlaps(outage, service.harm!))],
        [/no outage/, () => outages.length === 0],
        // one-story.long.test.ts has the re-run's curve, and tests this figure against it.
        [new RegExp(`(?:no time|${time}) lost here`), () => missed.length > 0],
        [
          /no disruption/,
          () =>
            missed.every(({ fromUs }) => fromUs < Math.max(measures.startupMs! * 1000, other.firstAnswerUs)),
        ],
        [/data still lost|a check still fails/, () => isDamaged()],
        [/no such loss/, () => /discarded/.test(data.text) || missedWrites(other).lost === 0],
        [
          /(\d+) instead of (\d+)/,
          (part, total) => Number(total) === data.count && Number(part) < data.count && isDamaged(),
        ],
        [
          /violation not found/,
          () => violationOf(data.checks[0]!) !== rerun(ids).violationOf(data.checks[0]!),
        ],
      ],
      'without a fault',
      (holds, kind, detail) => expect(holds, kind, { fault, detail }),
    )
  }
}
