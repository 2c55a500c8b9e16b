import type { Measures } from '../measure/measures.ts'
import type { NodeId } from '../model/identity.ts'
import { sentence, type Language, type Sentence } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { Card } from '../protocol/contract.ts'
import type { TraceEvent } from '../trace/event.ts'
import type { HistoryOperation } from '../trace/history.ts'
import { damageSentences } from './disk-words.ts'
import { speak } from './speak.ts'
import { momentsOf, type StoryMoment } from './story-moments.ts'
import { outageOf, serviceSentences, type Outage } from './story-outage.ts'
import {
  brokenPromises,
  contradictionOf,
  isRuleOf,
  type BrokenPromise,
  type Contradiction,
  noticedOf,
} from './story-proof.ts'
import { beginningUs, leadersBetween, troubleClause, troublesOf, type Trouble } from './story-troubles.ts'

/** A run as far as it is known: while it is judged, and before its proofs were fetched, that is less. */
export interface ToldRun {
  readonly card: Card
  readonly nodes: readonly NodeId[]
  /** What people need to see, oldest first. */
  readonly story: readonly TraceEvent[]
  readonly endUs: number
  readonly measures: Measures | null
  /** Null: not judged yet. */
  readonly verdicts: readonly Verdict[] | null
  /** What the verdict of `noticedOf` rests on; none: nobody noticed anything, or it is not known yet. */
  readonly proof: readonly HistoryOperation[]
  /** Absent: five, for a screen. Where there is room for more, every trouble is told and not only the worst. */
  readonly momentsMax?: number
}

/** A run in a few sentences, told from its trace and its verdicts. */
export interface Story {
  /** Clauses of one sentence: see `sayHeadline`. */
  readonly headline: readonly Sentence[]
  readonly lines: readonly Sentence[]
  /** In order of time. */
  readonly moments: readonly StoryMoment[]
  /** Earliest first. */
  readonly broken: readonly BrokenPromise[]
  readonly contradiction: Contradiction | null
  /** What was broken on purpose and mattered most. */
  readonly trouble: Trouble | null
  readonly outage: Outage | null
}

export function storyOf(run: ToldRun): Story {
  const { card, measures, story, nodes } = run
  const troubles = troublesOf(story, nodes)
  const outage = measures === null ? null : outageOf(run, measures, troubles)
  const trouble = mainTrouble(troubles, outage)
  const broken = brokenPromises(card, run.verdicts ?? [])
  const noticed = noticedOf(broken)
  const contradiction = noticed === null ? null : contradictionOf(card, noticed, broken, run.proof)
  const service = measures === null ? [] : serviceSentences(measures, outage)
  const damage = damageSentences(measures?.damage)
  const [rule] = broken
  return {
    headline: contradiction !== null ? [contradiction.headline] : endClauses(run, trouble, broken),
    lines:
      rule === undefined
        ? [...damage, ...service]
        : [...(contradiction?.lines ?? [rule.verdict.sentence]), ...damage],
    moments: momentsOf({ ...run, troubles, trouble, outage, broken, contradiction }),
    broken,
    contradiction,
    trouble,
    outage,
  }
}

/** What was there from the beginning is how this cluster is; of the rest the one that kept people waiting, else the first. */
function mainTrouble(troubles: readonly Trouble[], outage: Outage | null): Trouble | null {
  const later = troubles.filter(({ atUs }) => atUs > beginningUs)
  const blamed = outage === null ? undefined : later.findLast(({ atUs }) => atUs <= outage.longest.untilUs)
  return blamed ?? later[0] ?? troubles[0] ?? null
}

/** What was broken, who took over, and what became of the promises. */
function endClauses(
  { card, nodes, story, measures, verdicts }: ToldRun,
  trouble: Trouble | null,
  broken: readonly BrokenPromise[],
): readonly Sentence[] {
  if (broken.length > 0) return [sentence('story.headline.rule', { protocol: card.title })]
  return [
    trouble === null ? sentence('story.had.nothing') : troubleClause(trouble, nodes.length),
    ...(trouble === null ? [] : successor(card, story, trouble)),
    ...promiseClause(card, measures, verdicts),
  ]
}

/** What became of the lead, where somebody has it for long. */
function successor(card: Card, story: readonly TraceEvent[], trouble: Trouble): readonly Sentence[] {
  const { leader, nodes, atUs, untilUs } = trouble
  if (card.leaderless === true || card.leadsBriefly === true || leader === null) return []
  const changes = leadersBetween(story, atUs, (untilUs ?? Infinity) + 1_000_000)
  const [next] = changes
  if (next === undefined) return []
  if (changes.length > manyChanges) return [sentence('story.leadMoved', { count: changes.length })]
  if (next !== leader.node) return [sentence('story.tookOver', { node: next })]
  return nodes.length === 1 && nodes[0] === next ? [sentence('story.waitedFor')] : []
}

/** So often a lead does not change while a system gets on with its work. */
const manyChanges = 3

function promiseClause(
  card: Card,
  measures: Measures | null,
  verdicts: readonly Verdict[] | null,
): readonly Sentence[] {
  if (measures !== null && measures.operations.ok === 0) return [sentence('story.nobodyAnswered')]
  if (verdicts === null || verdicts.length === 0) return []
  if (verdicts.some(({ answer }) => answer !== 'ok')) return [sentence('story.undecided')]
  if ((measures?.damage?.unrepaired ?? 0) > 0) return [sentence('disk.stayedDamaged')]
  const isOfData = verdicts.some(({ check }) => !isRuleOf(card, check))
  return [sentence(isOfData ? 'story.nothingLost' : 'story.allHeld')]
}

/** One sentence of its clauses. */
export function sayHeadline(clauses: readonly Sentence[], language: Language): string {
  const said = clauses.map((one) => speak(one, language))
  if (language === 'zh-CN') return `${said.join('，')}。`
  if (said.length < 2) return `${said.join('')}.`
  return `${said.slice(0, -1).join(', ')}, and ${said.at(-1)}.`
}

/** A sentence of the story as it stands by itself, with its full stop. */
export function sayWhole(said: Sentence, language: Language): string {
  const text = speak(said, language)
  return /[.。?？!！]$/.test(text) ? text : `${text}${language === 'zh-CN' ? '。' : '.'}`
}
