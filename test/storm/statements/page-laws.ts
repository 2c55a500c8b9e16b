/** Relations between the parts of a sandbox's report, and between them and the trace. Each part may be true alone. */
import { coveredUs, gapsIn, isMissed, lengthUs, type ObservedRun, type Period } from './observed-run.ts'

export interface Page {
  readonly run: ObservedRun
  /** Two of the three answers, in English. */
  readonly service: string
  readonly why: string
  readonly curve: readonly { readonly fromUs: number; readonly value: number | null }[]
  readonly quorum: readonly (Period & { readonly state: string })[]
  /** The texts in the charts. */
  readonly labels: readonly string[]
  readonly steps: readonly (Readonly<Record<'move' | 'cluster' | 'requests', string>> & {
    readonly fromUs: number
  })[]
  readonly captions: readonly string[]
  readonly violationsUs: readonly number[]
  /** The protocol's bugs, each with the number of the rule that it switches off, if any. */
  readonly bugs: readonly {
    readonly mutant: string
    readonly number: number | null
    readonly title: string
  }[]
}

const numbersIn = (texts: readonly string[], pattern: RegExp): number[] =>
  texts.flatMap((text) => [...text.matchAll(pattern)].map(([, number]) => Number(number)))

function timesWith(wanted: number | null, { curve, run }: Page): Period[] {
  return [{ fromUs: 0, value: null }, ...curve].flatMap(({ fromUs, value }, i) =>
    value === wanted ? { fromUs, untilUs: curve[i]?.fromUs ?? run.endUs } : [],
  )
}

/** The longest outage according to the answer, in seconds; 0 if it has none. */
function answeredOutage({ service, run }: Page): number {
  const open = numbersIn([service], /from ([\d.]+) s to the end/g).map((from) => run.endUs / 1e6 - from)
  return Math.max(0, ...open, ...numbersIn([service], /(?:Not for|outages? of(?: up to)?) ([\d.]+) s/g))
}

function bugChanges({ run }: Page): { atUs: number; mutant: string | null }[] {
  return run
    .events('intervened')
    .flatMap(({ deed, timeUs }) =>
      deed.kind === 'configure' && deed.mutant !== undefined ? { atUs: timeUs, mutant: deed.mutant } : [],
    )
}

export const laws = {
  'the answer, the chart and the steps give an outage one length'(page) {
    const answered = answeredOutage(page)
    const drawn = numbersIn(page.labels, /([\d.]+) s outage/g)
    const listed = numbersIn(
      page.steps.map(({ cluster }) => cluster),
      /outage[^;]*? ([\d.]+) s/gi,
    )
    // The answer rounds the start of an outage that lasts to the end, and the others round its length.
    const slack = page.service.includes('to the end') ? 0.101 : 0
    const isAnswered = (lengths: number[]): boolean => Math.abs(Math.max(0, ...lengths) - answered) <= slack
    // Where room is short, a label is the length alone.
    const bare = numbersIn(page.labels, /^(\d+\.\d) s$/g).filter((length) => listed.includes(length))
    return isAnswered(listed) && (drawn.length === 0 || isAnswered([...drawn, ...bare]))
  },
  'that length is the length of a zero of the curve'(page) {
    const us = 1e6 * answeredOutage(page)
    const [whole, zeros] = [{ fromUs: 0, untilUs: page.run.endUs }, timesWith(0, page)]
    // An outage may go on while nobody asks, and a zero while the answers are slow or only one client asks.
    const fits = (span: Period): boolean =>
      us <= lengthUs(span) + 50_000 &&
      zeros.some(
        (zero) =>
          coveredUs(zero, [span]) > 0 &&
          (us >= lengthUs(zero) - 50_000 ||
            page.run.answersIn(zero).length > 0 ||
            lengthUs(span) > lengthUs(zero)),
      )
    return us === 0 || gapsIn(whole, gapsIn(whole, [...zeros, ...timesWith(null, page)])).some(fits)
  },
  'the curve is not zero when a request is answered on time': (page) =>
    timesWith(0, page).every((zero) => page.run.answersIn(zero).every(isMissed)),
  'the curve is zero while Raft has no leader and serves nobody'(page) {
    const { run, quorum } = page
    const unserved = [...timesWith(0, page), ...timesWith(null, page)]
    return quorum
      .filter(
        ({ state, fromUs }) => run.experiment.protocol === 'raft' && state === 'no-leader' && fromUs > 1e6,
      )
      .filter((span) => lengthUs(span) > run.deadlineUs && run.answersIn(span).length === 0)
      .every((span) => gapsIn(span, unserved).length === 0)
  },
  'a cluster that is still down at the end is said to be'(page) {
    const lastSecond = { fromUs: page.run.endUs - 1e6, untilUs: page.run.endUs }
    const lost = page.quorum.filter(({ state }) => state === 'lost')
    const isDown = [timesWith(0, page), lost].every((spans) => gapsIn(lastSecond, spans).length === 0)
    const isStuck = page.run.certainOutages.at(-1)?.untilUs === page.run.endUs
    return !(isDown || isStuck) || page.service.includes('to the end')
  },
  'the answer counts each request as it stood at the end': ({ run, service }) =>
    ['slow', 'refused', 'unanswered', 'waiting'].every(
      (outcome) =>
        (numbersIn([service], new RegExp(`(\\d+) (?:requests? )?(?:still )?${outcome}`, 'g'))[0] ?? 0) ===
        run.requests.filter((request) => run.outcomeOf(request) === outcome).length,
    ),
  'the steps count the same requests'({ run, steps }) {
    const cells = steps.filter(({ move }) => move !== 'After the end').map(({ requests }) => requests)
    return Object.entries({
      onTime: 'on time',
      slow: 'slow',
      refused: 'refused',
      unanswered: 'unanswered',
    }).every(
      ([outcome, words]) =>
        numbersIn(cells, new RegExp(`(\\d+) ${words}`, 'g')).reduce((sum, count) => sum + count, 0) ===
        run.requests.filter((request) => request.untilUs <= run.endUs && run.outcomeOf(request) === outcome)
          .length,
    )
  },
  'only a violation is pictured after the end, and its caption says so': ({ run, captions, violationsUs }) =>
    captions
      .filter((caption) => 1e6 * numbersIn([caption], /^At ([\d.]+) s/g)[0]! > run.endUs + 500)
      .every((caption) => /after the end/i.test(caption) && violationsUs.some((atUs) => atUs >= run.endUs)),
  'the links of the textbook cluster are not blamed': ({ why }) => !/\bms delay/.test(why),
  'harm by a move is not explained by re-runs': ({ why, labels }) =>
    ![why, ...labels].some((text) => /without any fault|re-run|without it/i.test(text)),
  'a rule that is said to be off was off at a violation'(page) {
    const changes = bugChanges(page)
    const named = page.bugs.filter(({ title }) =>
      [', was off', ' was injected'].some((end) => page.why.includes(`${title}”${end}`)),
    )
    const inForce = page.violationsUs.map((us) => changes.findLast(({ atUs }) => atUs <= us)?.mutant)
    return inForce.length === 0 || named.every(({ mutant }) => inForce.includes(mutant))
  },
  'a rule that another switch restores is said to be on again': (page) =>
    bugChanges(page).every(({ atUs }, i, all) => {
      const restored = page.bugs.find(({ mutant }) => mutant === all[i - 1]?.mutant)
      if (!restored?.number) return true
      const words = new RegExp(`rule ${restored.number}\\b[^;]* on\\b`, 'i')
      return page.steps.some(({ fromUs, move }) => Math.abs(fromUs - atUs) < 60_000 && words.test(move))
    }),
} satisfies Record<string, (page: Page) => boolean>

export function brokenLaws(page: Page): string[] {
  return Object.entries(laws).flatMap(([name, holds]) => (holds(page) ? [] : name))
}
