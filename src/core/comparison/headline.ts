/** The headline of a comparison: at most two short sentences, which name the user's own row and leave the figures to the rows. */
import { extent, groups } from 'd3-array'
import { blocks, hasListableRows, type Comparison, type ComparisonRow } from './comparison.ts'
import { isLarge, ruleOf } from './differences.ts'
import type { RowWording, Sentence } from './row-wording.ts'
import { rankedSeedsMin, type RankedMeasure, type Standing } from './standings.ts'

const sentencesMax = 2
/** A longer list of rows is cut to its first ones, so that what is said of them stays true. */
const namedMax = 2
/** In fewer of its runs, a row may only have been slow to recover. */
const stoppedShareMin = 1 / 4
/** They would repeat a difference in availability. */
const otherServiceMeasures: readonly RankedMeasure[] = ['refusedShare', 'failoverMs', 'longestOutageMs']

export function headlineOf(w: RowWording): Sentence[] {
  const { ranked, rows, seeds } = w.comparison
  if (w.active.length === 0) return w.say('noRuns')
  if (w.active.length === 1) return onlyRow(w)
  if (ranked.length < 2) return w.say('headline.unranked')
  // Damage, blocking and a livelock need a fault at the wrong moment, so they are counted, and need no test.
  const damage = damageSentence(w)
  const blocking = contrast(
    w,
    'blocked',
    blocksOften(w.comparison),
    (row) => row.blocked !== null && !blocks(row),
  )
  const stopsAlways = ranked.every(
    (row) => !stopsOften(rows[row]!) || rows[row]!.stopped!.runs === rows[row]!.runs,
  )
  const stops = contrast(
    w,
    stopsAlways ? 'stopped' : 'stopped.some',
    stopsOften,
    ({ stopped }) => stopped === null,
  )
  const counted = [...damage, ...blocking, ...stops]
  if (seeds < rankedSeedsMin) {
    const reason = w.say(seeds === 1 ? 'oneRunEach' : 'headline.fewSeeds', { count: rankedSeedsMin })
    return [...counted.slice(0, sentencesMax - 1), ...reason]
  }
  const standings = statedStandings(w.comparison).filter(
    ({ measure }) =>
      !(stops.length > 0 && isService(measure)) && !(blocking.length > 0 && measure === 'inDoubtMsMax'),
  )
  const isServiceStated = stops.length > 0 || standings.some(({ measure }) => isService(measure))
  const isMeasured = ranked.every((row) => rows[row]!.mean.availability !== null)
  const sameService = isServiceStated || !isMeasured ? [] : sameServiceSentence(w)
  // Three names of several settings each would not make a short sentence.
  const short = standings.map((standing) =>
    standing.better.length > 0 && !hasListableRows(rows.slice(0, 2)) ? { ...standing, worse: [] } : standing,
  )
  const ranks = short.flatMap((standing, i) => standingSentence(w, standing, short[i - 1]))
  // Under a fault, the first question is about service. Only the price of safe data comes before "no difference".
  const firstCost = standings.findIndex(({ measure }) => isCost(measure))
  const place = firstCost < 0 || damage.length > 0 ? ranks.length : firstCost
  const sentences = [...counted, ...ranks.toSpliced(place, 0, ...sameService)]
  const risk = counted.length === 0 ? riskSentence(w, standings) : []
  if (risk.length > 0) return [ranks[0]!, ...risk]
  return sentences.length > 0 ? sentences.slice(0, sentencesMax) : w.about(ranked, 'headline.noDifference')
}

/** The standings that the headline may state, with one each about service and cost. */
export function statedStandings({ standings, ranked, rows }: Comparison): Standing[] {
  const damagedCount = ranked.filter((row) => rows[row]!.damaged > 0).length
  const firstService = standings.find(({ measure }) => isService(measure))
  const firstCost = standings.find(({ measure }) => isCost(measure))
  const isPriceFirst = damagedCount > 0 && firstCost !== undefined
  return standings.filter((standing) => {
    const { measure } = standing
    if (measure === 'amount') return damagedCount === ranked.length
    if (measure === 'staleReads') return damagedCount === 0
    if (isCost(measure)) return standing === firstCost
    return !otherServiceMeasures.includes(measure) || (standing === firstService && !isPriceFirst)
  })
}

function isService(measure: RankedMeasure): boolean {
  return measure === 'availability' || otherServiceMeasures.includes(measure)
}

function isCost(measure: RankedMeasure): boolean {
  return measure === 'latencyP50Ms' || measure === 'messagesPerAnswer'
}

/** A row that blocks in one run must not be named together with one that blocks in all. */
function blocksOften({ ranked, rows }: Comparison): (row: ComparisonRow) => boolean {
  const shareOf = (row: ComparisonRow): number => (blocks(row) ? row.blocked!.runs / row.runs : 0)
  const shareMax = Math.max(...ranked.map((row) => shareOf(rows[row]!)))
  return (row) => blocks(row) && 2 * shareOf(row) >= shareMax
}

/** Without it, a row that risks its data would seem to be simply better. Empty if no such row is ahead. */
function riskSentence(w: RowWording, standings: readonly Standing[]): Sentence[] {
  const { ranked, rows } = w.comparison
  const ahead = standings.flatMap(({ rows: own, better, worse }) => [
    ...better,
    ...(worse.length > 0 ? own : []),
  ])
  const risky = ranked.filter((row) => rows[row]!.guarantee === 'none' && ahead.includes(row))
  const hasSafeRow = ranked.some((row) => !['none', 'beyond', 'no-data', null].includes(rows[row]!.guarantee))
  if (risky.length === 0 || !hasSafeRow) return []
  return w.say('notSeen', { rows: w.scope(firstOf(w, risky), { isNamed: true }) })
}

function stopsOften({ stopped, runs }: ComparisonRow): boolean {
  return stopped !== null && stopped.runs >= stoppedShareMin * runs
}

/** The first of these rows, as many as a short sentence can name. */
function firstOf(w: RowWording, selected: readonly number[], count = namedMax): readonly number[] {
  return selected.slice(
    0,
    hasListableRows(selected.slice(0, 1).map((row) => w.comparison.rows[row]!)) ? count : 1,
  )
}

function onlyRow(w: RowWording): Sentence[] {
  const [row] = w.active as [number]
  const { runs, damaged, undecided, damage, mean } = w.comparison.rows[row]!
  const what =
    damage === null ? '' : w.words(`headline.damage.${damage.runs < damaged ? 'any' : damage.kind}`)
  const data =
    damaged > 0
      ? w.say('headline.single', { what, count: damaged, runs }, 'bad')
      : w.say(undecided > 0 ? 'headline.undecided' : 'single.safe', { runs })
  const service =
    mean.availability === null ? [] : w.say('single.service', { what: w.clause('availability', [row]) })
  return [...data, ...service]
}

/** `ranked` begins with the own row, and so does the side of the sentence that it is on. */
function damageSentence(w: RowWording): Sentence[] {
  const { ranked, rows } = w.comparison
  const damaged = ranked.filter((row) => rows[row]!.damaged > 0)
  if (damaged.length === 0) return []
  const safe = ranked.filter((row) => rows[row]!.damaged + rows[row]!.undecided === 0)
  // A stale read is no lost write, so each kind has its own sentence.
  return groups(damaged, (row) => rows[row]!.damage!.kind).flatMap(([kind, alike], i) => {
    const isAll = alike.length === rows.length
    const named = w.scope(isAll ? alike : firstOf(w, alike), { isNamed: !isAll })
    const others =
      safe.length === 0 || i > 0 ? 'none' : w.scope(firstOf(w, safe), { isNamed: true, isLater: true })
    return w.say('headline.damaged', { rows: named, what: w.words(`headline.damage.${kind}`), others }, 'bad')
  })
}

/** "With A, …, but not with B", if there are both kinds of row, and the own one is of either. */
function contrast(
  w: RowWording,
  key: string,
  has: (row: ComparisonRow) => boolean,
  lacks: (row: ComparisonRow) => boolean,
): Sentence[] {
  const { ranked, rows } = w.comparison
  const having = ranked.filter((row) => has(rows[row]!))
  const lacking = ranked.filter((row) => lacks(rows[row]!))
  if (having.length === 0 || lacking.length === 0 || ![having[0], lacking[0]].includes(ranked[0])) return []
  const values = {
    rows: w.scope(firstOf(w, having), { isNamed: true }),
    what: w.words(`headline.${key}`),
    others: w.scope(firstOf(w, lacking), { isNamed: true, isLater: true }),
  }
  return w.say('headline.damaged', values, 'warning')
}

function sameServiceSentence(w: RowWording): Sentence[] {
  const { ranked, rows } = w.comparison
  const [low, high] = extent(ranked, (row) => rows[row]!.mean.availability!) as [number, number]
  const named = ranked.length > namedMax + 1 || !hasListableRows(rows) ? null : ranked
  const scope =
    named === null ? w.scope(ranked) : w.scope(named, { isNamed: true, conjunction: 'story.list.last' })
  const isClose = !isLarge('availability', low, high) || high - low < 2 * ruleOf('availability').gapMin
  return w.say(isClose ? 'headline.same' : 'headline.unclear', { rows: scope })
}

function standingSentence(w: RowWording, standing: Standing, before: Standing | undefined): Sentence[] {
  const { measure, rows, better, worse, isBetween } = standing
  const key = measure === 'amount' ? w.comparison.damage! : measure === 'staleReads' ? 'reads' : measure
  const part = (name: string): string => w.words(`headline.measure.${key}`, { part: name })
  const form = formOf(standing)
  const scope = (selected: readonly number[], isLater: boolean): string =>
    selected.length === 0
      ? 'none'
      : w.scope(firstOf(w, selected, form === 'both' ? 1 : namedMax), { isNamed: true, isLater })
  const values = {
    rows: scope(rows, false),
    subject: part('subject'),
    good: part('better'),
    what: part('worse'),
    better: scope(better, true),
    worse: scope(worse, true),
    own: scope(isBetween ? w.comparison.ranked.slice(0, 1) : [], true),
  }
  const forms = [form, before && formOf(before)]
  const isTradeOff =
    before?.rows.join() === rows.join() && forms.includes('better') && forms.includes('worse')
  return w.say(
    `headline.${form}${isTradeOff ? '.but' : ''}`,
    values,
    better.length > 0 ? 'warning' : undefined,
  )
}

/** How the own row compares with the others that the sentence names. */
function formOf({ better, worse, isBetween }: Standing): 'better' | 'worse' | 'both' | 'between' {
  if (isBetween) return 'between'
  if (better.length === 0) return 'better'
  return worse.length === 0 ? 'worse' : 'both'
}
