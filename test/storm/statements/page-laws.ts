/** Relations between the parts of a sandbox's report, and between them and the trace. Each part may be true alone. */
import type { SingleRequest } from '../../../src/core/report/periods/period-requests.ts'
import type { CatalogueText } from '../../../src/core/text/catalogue-text.ts'
import { isPrintedIn, keysUnder, metricsIn, patternOf, printedIn, printedUs } from '../printed-texts.ts'
import { itemsOf, namesIn, restsOnReruns, textsIn, usOf } from './sentences.ts'
import {
  coveredUs,
  gapsIn,
  isMissed,
  isSuccess,
  lengthUs,
  overlaps,
  type ObservedRun,
  type Period,
} from './observed-run.ts'

export interface Page {
  readonly run: ObservedRun
  readonly markdown: string
  /** Two of the three answers, in the notation of `notation.ts`. */
  readonly service: string
  readonly why: string
  /** The sentences of all three as keys and values, which the laws read. */
  readonly sentences: readonly CatalogueText[]
  readonly curve: readonly { readonly fromUs: number; readonly value: number | null }[]
  readonly outages: readonly Period[]
  /** The figures in the list of runs. */
  readonly listedAvailability: number | null
  readonly listedOutageUs: number
  /** The statements about service, for each of several traces that differ only after the end. */
  readonly otherEndings: readonly string[]
  readonly quorum: readonly (Period & { readonly state: string })[]
  /** The texts in the charts. */
  readonly labels: readonly string[]
  readonly steps: readonly (Readonly<Record<'move' | 'cluster' | 'requests' | 'data', string>> & {
    readonly fromUs: number
  })[]
  /** The requests that have a row of their own among the steps. */
  readonly singles: readonly SingleRequest[]
  readonly captions: readonly string[]
  readonly violationsUs: readonly number[]
  /** The protocol's bugs, each with the number of the rule that it switches off, if any. */
  readonly bugs: readonly {
    readonly mutant: string
    readonly number: number | null
    readonly title: CatalogueText
  }[]
}

/** The messages of a step that give the length of a time without success. */
const lengthKeys = (name: string): string[] =>
  ['whole', 'begins', 'open', 'several'].map((form) => `steps.${name}.${form}`)
const outageKeys = ['page.outage', ...keysUnder('steps.outage.'), ...keysUnder('why.effect.outage')]
const effectKeys = keysUnder('why.effect.')

function timesWith(wanted: number | null, { curve, run }: Page): Period[] {
  return [{ fromUs: 0, value: null }, ...curve].flatMap(({ fromUs, value }, i) =>
    value === wanted ? { fromUs, untilUs: curve[i]?.fromUs ?? run.endUs } : [],
  )
}

/** Stated seconds as whole microseconds. In floating point, a time that was rounded by exactly half a unit seems further off. */
function timesIn(texts: readonly string[], keys: string | readonly string[]): number[] {
  return texts.flatMap((text) => printedIn(text, keys)).map(({ time }) => printedUs(time!))
}

function stated({ sentences }: Page, ...keys: string[]): CatalogueText['values'][] {
  return sentences.flatMap(({ key, values }) => (keys.includes(key) ? values : []))
}

/** A stated time has two decimals. */
const slackUs = 5_000

type StatedPeriod = Period & { keys: string[] | null }

/** The periods in which the answer says that no request succeeded, but for so many moments: of those for `keys`, or of all if that is null. */
function wholePeriods(page: Page): (StatedPeriod & { momentCount: number })[] {
  return stated(page, 'service.unserved.all', 'service.unserved.keys').flatMap(({ when, subjects }) =>
    itemsOf(when).map((time) => {
      const { period = time, count = 0 } = (time as CatalogueText).values
      const { from, until } = (period as CatalogueText).values
      return {
        keys: subjects === undefined ? null : namesIn(subjects),
        fromUs: usOf(from),
        untilUs: usOf(until),
        momentCount: Number(count),
      }
    }),
  )
}

function outagesIn({ fromUs, untilUs }: Period, { outages }: Page): Period[] {
  return outages.filter((outage) =>
    overlaps(outage, { fromUs: fromUs + slackUs, untilUs: untilUs - slackUs }),
  )
}

/** The same without the moments. */
function statedPeriods(page: Page): StatedPeriod[] {
  return wholePeriods(page).flatMap((span) =>
    span.momentCount === 0 ? span : outagesIn(span, page).map((outage) => ({ ...outage, keys: span.keys })),
  )
}

/** The longest outage according to the answer; 0 if it has none. */
function answeredOutageUs(page: Page): number {
  return Math.max(0, ...statedPeriods(page).flatMap((span) => (span.keys ? [] : lengthUs(span))))
}

function bugChanges({ run }: Page): { atUs: number; mutant: string | null }[] {
  return run
    .events('intervened')
    .flatMap(({ deed, timeUs }) =>
      deed.kind === 'configure' && deed.mutant !== undefined ? { atUs: timeUs, mutant: deed.mutant } : [],
    )
}

/** The time at which each node began each wait for a decision that was too long, as far as it is known. */
function doubts({ run }: Page): { node: string; sinceUs: number }[] {
  return run.notes('blocked', 'unblocked').flatMap(({ node, timeUs, kind, forUs }) => {
    if (kind === 'blocked') return { node, sinceUs: timeUs }
    // The deadline is at least twice the time that an undisturbed transaction takes.
    return typeof forUs === 'number' ? { node, sinceUs: timeUs - forUs + run.deadlineUs / 2 } : []
  })
}

export const laws = {
  'what happens after the end changes no statement about service': ({ otherEndings }) =>
    new Set(otherEndings).size <= 1,
  'the appendix counts each request once, as it stood at the end'({ run, markdown }) {
    const outcomes = [
      'onTime',
      'slow',
      'unanswered',
      'refused',
      'waiting',
      'ok',
      'fail',
      'rejections',
      'info',
    ]
    const stated = metricsIn(markdown, ...outcomes)
    return stated.length === 0 || stated.reduce((sum, count) => sum + count) === run.requestsAtEnd.length
  },
  'a table has a row, and the tables are numbered from 1'({ markdown }) {
    const caption = String.raw`\*\*${patternOf('outline.caption.table', { number: String.raw`(\d+)` })}`
    return (
      !new RegExp(String.raw`--- \|\n\n${caption}`).test(markdown) &&
      [...markdown.matchAll(new RegExp(`^${caption}`, 'gm'))].every(
        ([, number], i) => Number(number) === i + 1,
      )
    )
  },
  'the longest latency is that of a request that succeeded between start-up and the end'({
    run,
    markdown,
    curve,
  }) {
    const [latency] = printedIn(markdown, 'outline.figure.latency', { max: String.raw`[\d.]+ m?s` })
    const statedUs = printedUs(latency?.['max'] ?? '0')
    const succeeded = run.requests.filter(
      ({ outcome, fromUs, untilUs }) =>
        outcome === 'ok' && fromUs >= (curve[0]?.fromUs ?? Infinity) && untilUs <= run.endUs,
    )
    return Math.abs(statedUs - Math.max(0, ...succeeded.map(lengthUs))) <= statedUs / 100
  },
  'a wait that is given as the reason holds up a request that missed its deadline by the end': (page) =>
    stated(page, 'why.wait').every(({ time }) => {
      const instant = { fromUs: usOf(time) - slackUs, untilUs: usOf(time) + slackUs }
      return page.run.requestsAtEnd.some((request) => isMissed(request) && overlaps(request, instant))
    }),
  'an outage contains no success of any client': ({ run, outages }) =>
    outages.every((outage) => run.successesIn(outage).length === 0),
  'no request succeeded where the answer says so': (page) =>
    statedPeriods(page).every(({ keys, fromUs, untilUs }) =>
      page.run
        .successesIn({ fromUs: fromUs + slackUs, untilUs: untilUs - slackUs })
        .every((request) => keys !== null && !request.keys.some((key) => keys.includes(key))),
    ),
  'a period is made of outages, with as many moments between them as it excepts, of at most 0.1 s each': (
    page,
  ) =>
    wholePeriods(page).every(({ fromUs, untilUs, momentCount }) => {
      const inner = { fromUs: fromUs + slackUs, untilUs: untilUs - slackUs }
      const parts = outagesIn({ fromUs, untilUs }, page)
      const isBrief = gapsIn(inner, parts).every((gap) => lengthUs(gap) <= 100_000)
      return momentCount === 0 || (parts.length === momentCount + 1 && isBrief)
    }),
  'a zero of the curve that an outage ends in goes on only after a success, once some requests could be served, or if none has suffered'(
    page,
  ) {
    const isSuccessAt = (atUs: number): boolean =>
      page.run.requests.some((request) => isSuccess(request) && request.untilUs === atUs)
    return page.outages.every(
      ({ fromUs, untilUs }) =>
        isSuccessAt(untilUs) ||
        page.quorum.some((span) => span.state === 'partial' && span.fromUs === untilUs) ||
        !page.run.requestsAtEnd.some((item) => isMissed(item) && overlaps(item, { fromUs, untilUs })) ||
        !timesWith(0, page).some((zero) => zero.fromUs < untilUs && untilUs < zero.untilUs),
    )
  },
  'the chart and the steps speak of an outage only if the nodes could not serve': ({
    labels,
    steps,
    quorum,
    outages,
  }) =>
    ![...labels, ...steps.map(({ cluster }) => cluster)].some((text) => isPrintedIn(text, outageKeys)) ||
    quorum.length === 0 ||
    quorum.some((span) => /lost|no-leader/.test(span.state) && coveredUs(span, outages) > 0),
  'the list of runs has the longest outage': ({ listedOutageUs, outages }) =>
    listedOutageUs === Math.max(0, ...outages.map(lengthUs)),
  'a row has a node in doubt only if it had waited too long by the end of that row'(page) {
    const rows = page.steps.filter(({ data }) => data !== '')
    return rows.every(({ cluster }, i) => {
      const named =
        printedIn(cluster, 'steps.cluster.inDoubt', { nodes: '[^;]+' })[0]?.['nodes']!.match(/n\d+/g) ?? []
      // The table rounds its times.
      const endUs = (rows[i + 1]?.fromUs ?? page.run.endUs) + 5_000
      return named.every((id) => doubts(page).some(({ node, sinceUs }) => node === id && sinceUs <= endUs))
    })
  },
  'the list and the report show an availability together, and only if a request shows it'(page) {
    const isListed = page.listedAvailability !== null
    const isShown =
      page.run.requestsAtEnd.some((request) => !isMissed(request)) ||
      stated(page, 'service.unknown', 'service.noRequests').length === 0
    return isListed === metricsIn(page.markdown, 'availability').length > 0 && (isShown || !isListed)
  },

  'a row or a legend adds a fact about this run'({ markdown, steps, quorum }) {
    const after = steps.find(({ move }) => new RegExp(`^${patternOf('steps.name.after')}$`, 'i').test(move))
    const firstStepUs = steps.find(({ fromUs, data }) => fromUs > 0 && data !== '')?.fromUs ?? Infinity
    const leaderless = quorum.filter(({ state, fromUs }) => state === 'no-leader' && fromUs < firstStepUs)
    const isOrdinaryElection = leaderless.every(({ untilUs }) => untilUs < Math.min(firstStepUs - 5_000, 1e6))
    return (
      (after === undefined || /\w/.test(after.data)) &&
      isPrintedIn(markdown, 'steps.legend.after') === (after !== undefined) &&
      !(
        isOrdinaryElection &&
        isPrintedIn(steps[0]!.cluster, ['steps.cluster.no-leader', 'steps.cluster.noShardLeader'])
      ) &&
      !new RegExp(String.raw`^\| ${patternOf('steps.column.requests')} \|`, 'm').test(markdown) &&
      !metricsIn(markdown, 'slow', 'unanswered').includes(0)
    )
  },
  'the appendix repeats no setting, and a picture no row'({ markdown }) {
    const cellOf = (key: string): string[] =>
      new RegExp(String.raw`\| ${patternOf(key)} \| (.*?) \|`).exec(markdown)?.[1]!.split(' · ') ?? []
    const [node, state] = ['report.history.node', 'picture.state'].map((key) => patternOf(key))
    const pictures =
      markdown.match(new RegExp(String.raw`^\| ${node} \| ${state} .*\n(?:\|.*\n)+`, 'gm')) ?? []
    const hasTwins = (table: string): boolean => {
      const rows = table.split('\n').map((row) => row.replace(/^\|[^|]*/, ''))
      return new Set(rows).size < rows.length
    }
    return (
      !cellOf('report.settings').some((text) => cellOf('outline.row.system').includes(text)) &&
      !pictures.some(hasTwins)
    )
  },
  'the answer, the chart and the steps give an outage one length'(page) {
    const answered = answeredOutageUs(page)
    const drawn = timesIn(page.labels, ['page.outage', 'page.noSuccess'])
    const listed = timesIn(
      page.steps.map(({ cluster }) => cluster),
      [...lengthKeys('outage'), ...lengthKeys('noSuccess')],
    )
    // The answer may only count an outage, or leave it to the counts of the requests that were sent by hand.
    if (
      stated(page, 'service.others', 'service.byHand').length > 0 &&
      answered < page.listedOutageUs - 2 * slackUs
    )
      return true
    // The answer rounds the start and the end, and the others round the length.
    const slack = 50_000 + 2 * slackUs
    const isAnswered = (lengths: number[]): boolean => Math.abs(Math.max(0, ...lengths) - answered) <= slack
    // Where room is short, a label is the length alone.
    const bare = page.labels
      .filter((text) => /^\d+\.\d s$/.test(text))
      .map(printedUs)
      .filter((length) => listed.includes(length))
    return isAnswered(listed) && (drawn.length === 0 || isAnswered([...drawn, ...bare]))
  },
  'that length is the length of a zero of the curve'(page) {
    const us = answeredOutageUs(page)
    const [whole, zeros] = [{ fromUs: 0, untilUs: page.run.endUs }, timesWith(0, page)]
    const timeWith = (state: string, zero: Period): number =>
      coveredUs(
        zero,
        page.quorum.filter((span) => span.state === state),
      )
    // Of a zero in which reads could mostly be served, only the part without any quorum is an outage.
    const isLostPart = (zero: Period): boolean =>
      2 * timeWith('partial', zero) > lengthUs(zero) && Math.abs(us - timeWith('lost', zero)) <= 50_000
    // An outage may go on while nobody asks, and a zero while the answers are slow or only one client asks.
    const fits = (span: Period): boolean =>
      us <= lengthUs(span) + 2 * slackUs &&
      zeros.some(
        (zero) =>
          coveredUs(zero, [span]) > 0 &&
          (us >= lengthUs(zero) - 50_000 ||
            isLostPart(zero) ||
            page.run.successesIn(zero).length > 0 ||
            !page.run.requestsAtEnd.some((item) => isMissed(item) && overlaps(item, zero)) ||
            lengthUs(span) > lengthUs(zero)),
      )
    return us === 0 || gapsIn(whole, gapsIn(whole, [...zeros, ...timesWith(null, page)])).some(fits)
  },
  'the curve is not zero when a request of the workload succeeds on time': (page) => {
    // With the traffic off, a request counts only while it is in flight, as those of own clients always do.
    const isTrafficOff = (atUs: number): boolean => {
      const last = page.run.experiment.deeds?.findLast(
        (move) => move.kind === 'traffic' && 1000 * move.atMs <= atUs,
      )
      return last?.kind === 'traffic' && last.ratePerSecond === 0
    }
    // A zero begins when the quorum or the leader goes. The answer to an earlier request does not show that it is back.
    const wasInFlightAtLoss = (request: Period, zero: Period): boolean =>
      request.fromUs < zero.fromUs &&
      page.quorum.some(
        ({ state, fromUs, untilUs }) =>
          /lost|no-leader/.test(state) && fromUs === zero.fromUs && request.untilUs < untilUs,
      )
    return timesWith(0, page).every((zero) =>
      page.run
        .successesIn(zero)
        .filter((request) => !wasInFlightAtLoss(request, zero))
        .every(
          (request) => isMissed(request) || request.client.startsWith('u') || isTrafficOff(request.untilUs),
        ),
    )
  },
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
    // An injected bug may make fewer nodes a quorum, which a success without the usual one shows.
    const servesByBug = (span: Period): boolean =>
      bugChanges(page).some(({ atUs, mutant }) => mutant !== null && atUs < span.untilUs) &&
      page.run.answersIn(span).some(({ fromUs, outcome }) => outcome === 'ok' && fromUs > span.fromUs)
    const lost = page.quorum.filter((span) => span.state === 'lost' && !servesByBug(span))
    const isDown = [timesWith(0, page), lost].every((spans) => gapsIn(lastSecond, spans).length === 0)
    const isStuck = page.run.certainOutages.at(-1)?.untilUs === page.run.endUs
    return (
      !(isDown || isStuck) ||
      stated(page, 'service.endsDown').length > 0 ||
      statedPeriods(page).some(({ untilUs }) => untilUs >= page.run.endUs - 5_000)
    )
  },
  'the steps count each request as it stood at the end'({ run, steps }) {
    const statedCount = (outcome: string): number =>
      steps
        .flatMap(({ requests }) => printedIn(requests, `steps.requests.${outcome}`))
        .reduce((sum, { count }) => sum + Number(count), 0)
    return ['onTime', 'slow', 'refused', 'unanswered'].every(
      (outcome) =>
        statedCount(outcome) === run.requests.filter((request) => run.outcomeOf(request) === outcome).length,
    )
  },
  'only a violation is pictured after the end, and its caption says so': ({ run, captions, violationsUs }) =>
    captions
      .filter((caption) => timesIn([caption], 'outline.moment')[0]! > run.endUs + 500)
      .every(
        (caption) =>
          isPrintedIn(caption, 'steps.picture.after') && violationsUs.some((atUs) => atUs >= run.endUs),
      ),
  'the links of the textbook cluster are not blamed': ({ sentences }) =>
    !sentences
      .flatMap(textsIn)
      .some(
        ({ key, values }) =>
          key === 'fault.sized' && (values['size'] as CatalogueText).values['value'] === 20,
      ),
  'harm by a move is not explained by re-runs': ({ sentences, labels }) =>
    !sentences.some(restsOnReruns) && !labels.some((text) => isPrintedIn(text, effectKeys)),
  'a rule that is said to be off was off at a violation'(page) {
    const changes = bugChanges(page)
    const titles = stated(page, 'why.ruleOff', 'why.bugOn').flatMap(({ title, when }) =>
      when === 'then' ? (title as CatalogueText).key : [],
    )
    const named = page.bugs.filter(({ title }) => titles.includes(title.key))
    const inForce = page.violationsUs.map((us) => changes.findLast(({ atUs }) => atUs <= us)?.mutant)
    return inForce.length === 0 || named.every(({ mutant }) => inForce.includes(mutant))
  },
  'a rule that another switch restores is said to be on again': (page) =>
    bugChanges(page).every(({ atUs }, i, all) => {
      const restored = page.bugs.find(({ mutant }) => mutant === all[i - 1]?.mutant)
      if (!restored?.number) return true
      const keys = ['steps.move.restoring', 'deed.name.ruleOn', 'deed.name.displacing']
      return page.steps.some(
        ({ fromUs, move }) =>
          Math.abs(fromUs - atUs) < 60_000 &&
          isPrintedIn(move, keys, { number: String.raw`\b${restored.number}\b` }),
      )
    }),
} satisfies Record<string, (page: Page) => boolean>

export function brokenLaws(page: Page): string[] {
  return Object.entries(laws).flatMap(([name, holds]) => (holds(page) ? [] : name))
}
