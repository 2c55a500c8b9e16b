/** The wording of a sequence, and its numbered list. */
import { timeDigitsOf } from '../../text/argument-types.ts'
import { literal, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { secondsText } from '../../text/seconds.ts'
import { clientLabel, readerSentence, withOwnClientNamed } from '../own-client-name.ts'
import type { Change, Field, FinalView, Repeat, Sequence, Step } from './sequence.ts'

/** Labels up to this length are aligned, and longer ones push their effects to the right. */
const labelWidthMax = 64

/** `term=3 lastIndex=7` */
function fieldsText(fields: readonly Field[], language: Language): string {
  return fields.map(({ name, value }) => `${textOf(name, language)}=${textOf(value, language)}`).join(' ')
}

/** The step's message or event, without the lanes: `RequestVote term=3`. */
export function stepLabel(step: Step, language: Language): string {
  if (step.kind !== 'message') return formatText(withOwnClientNamed(step.text), language)
  const content = messageText(step, language)
  if (step.fate === 'dropped') return formatText(textFor('sequence.dropped', { content }), language)
  const key = step.fate === 'duplicate' ? 'sequence.duplicate' : step.isLate ? 'sequence.late' : null
  return key === null
    ? content
    : formatText(textFor(key, { content, sent: secondsText(step.sentUs) }), language)
}

/** The step's effects at its lane: `votedFor null → n4`. The writes to the disk are one item. */
export function stepEffects({ changes, notes }: Step, language: Language): string[] {
  const textsOf = (isWrite: boolean): string[] =>
    changes.filter((change) => change.isWrite === isWrite).map((change) => changeText(change, language))
  const writes = textsOf(true).join(', ')
  return [
    ...textsOf(false),
    ...(writes === '' ? [] : [formatText(textFor('sequence.writes', { writes }), language)]),
    ...notes.map((note) => formatText(withOwnClientNamed(note), language)),
  ]
}

/** `n4 → n1`, the lane alone, or nothing for a fault of the network. */
export function stepRoute(step: Step, language: Language): string {
  const lane = laneLabel(step, language)
  return step.kind === 'message' ? `${clientLabel(step.from, language)} → ${lane}` : lane
}

export function laneLabel({ lane }: Step, language: Language): string {
  return clientLabel(lane ?? '', language)
}

/** The step's time if it is the first, is marked or follows idle time, else an empty string. It is as precise as the sentence. */
export function stepTime({ number, idleUs, atUs, isMarked }: Step, { sentence }: Sequence): string {
  return number === 1 || isMarked || idleUs > 0 ? `${secondsText(atUs, timeDigitsOf(sentence))} s` : ''
}

/** The paragraphs that follow the steps, each with a heading: the views, and the messages that repeat. */
export function closingSections(
  { views, repeats, omission }: Sequence,
  language: Language,
): { readonly heading: string; readonly lines: readonly string[] }[] {
  const hasViews = views.some(({ fields }) => fields.length > 0)
  const viewLines = hasViews ? views.map((view) => viewText(view, language)) : []
  const repeatLines = repeats.map((repeat) => repeatText(repeat, language))
  const values = omission && {
    node: omission.node,
    since: secondsText(omission.sinceUs),
    deadline: secondsText(omission.deadlineUs),
  }
  const sections =
    omission === undefined
      ? [
          { key: 'sequence.views', lines: viewLines },
          { key: 'sequence.repeats', lines: repeatLines },
        ]
      : [
          {
            key: 'sequence.received',
            lines: repeats.length > 0 ? repeatLines : [formatText(textFor('sequence.nothing'), language)],
          },
          { key: 'sequence.viewsAtDeadline', lines: viewLines },
        ]
  return sections.flatMap(({ key, lines }) =>
    lines.length === 0 ? [] : { heading: formatText(textFor(key, values), language), lines },
  )
}

/** The lines that count the messages and updates that no step shows, if there are any. */
export function omissionLines(
  { unlistedMessages, unlistedUpdates = 0 }: Sequence,
  language: Language,
): string[] {
  const { arrived, missing } = unlistedMessages
  const messages =
    arrived === 0
      ? textFor('sequence.onlyListedArrived', { missing })
      : textFor('sequence.unlisted', { arrived, missing })
  return [
    ...(arrived + missing === 0 ? [] : [messages]),
    ...(unlistedUpdates === 0 ? [] : [textFor('sequence.unlistedUpdates', { count: unlistedUpdates })]),
  ].map((text) => formatText(text, language))
}

/** The marks of the steps that are left out, or of a script's end, just before a step and, for the last one, after it. */
export function stepGaps(
  { number, omittedBefore }: Step,
  { steps, omittedCount, ending }: Sequence,
  language: Language,
): { readonly before: string | null; readonly after: string | null } {
  if (ending !== undefined) {
    const { lost } = ending
    const key =
      lost === null ? 'sequence.endingDelivers' : lost === '' ? 'sequence.ending' : 'sequence.endingLoses'
    const text = formatText(textFor(key, { lost: literal(lost ?? '') }), language)
    const isLast = number === steps.length
    return {
      before: number === ending.after + 1 ? text : null,
      after: isLast && number === ending.after ? text : null,
    }
  }
  const mark = (count: number): string | null =>
    count === 0 ? null : formatText(textFor('sequence.omitted', { count }), language)
  const rest =
    number === steps.length ? steps.reduce((count, step) => count - step.omittedBefore, omittedCount) : 0
  return { before: mark(omittedBefore), after: mark(rest) }
}

/** The numbered list for a terminal or an error message. `*` marks the steps that contradict each other. */
export function sequenceLines(sequence: Sequence, language: Language): string[] {
  const rows = sequence.steps.map((step) => ({
    step,
    label: stepLabel(step, language),
    effects: stepEffects(step, language).join(', '),
  }))
  const widthOf = (texts: readonly string[]): number => Math.max(0, ...texts.map(({ length }) => length))
  const timeWidth = widthOf(sequence.steps.map((step) => stepTime(step, sequence)))
  const routeWidth = widthOf(sequence.steps.map((step) => stepRoute(step, language)))
  const labelWidth = widthOf(
    rows.flatMap(({ label, effects }) => (effects === '' || label.length > labelWidthMax ? [] : label)),
  )
  const steps = rows.flatMap(({ step, label, effects }) => {
    const { before, after } = stepGaps(step, sequence, language)
    const line = [
      `${step.isMarked ? '*' : ' '}${String(step.number).padStart(3)}`,
      stepTime(step, sequence).padStart(timeWidth),
      stepRoute(step, language).padEnd(routeWidth),
      ...(effects === '' ? [label] : [label.padEnd(labelWidth), `${laneLabel(step, language)}: ${effects}`]),
    ].join('  ')
    return [before && `      ${before}`, line, after && `      ${after}`].filter((text) => text !== null)
  })
  const sentence = formatText(readerSentence(sequence.sentence), language, { shortTimes: true })
  return [
    ...omissionLines(sequence, language),
    ...steps,
    sequence.steps.some(({ isMarked }) => isMarked) ? `* ${sentence}` : sentence,
    ...closingSections(sequence, language).flatMap(({ heading, lines }) => [
      heading,
      ...lines.map((line) => `  ${line}`),
    ]),
  ]
}

function messageText({ type, fields }: Pick<Repeat, 'type' | 'fields'>, language: Language): string {
  return `${type} ${fieldsText(fields, language)}`.trimEnd()
}

function changeText({ name, before, after, isWrite, isUnchanged }: Change, language: Language): string {
  const label = textOf(name, language)
  if (isUnchanged === true) return formatText(textFor('sequence.unchanged', { name: label }), language)
  if (after === null && before !== null && !isWrite)
    return formatText(textFor('sequence.deleted', { name: label, value: textOf(before, language) }), language)
  if (after === null) return formatText(textFor('sequence.removed', { name: label }), language)
  const value = textOf(after, language)
  return before === null ? `${label}=${value}` : `${label} ${textOf(before, language)} → ${value}`
}

function viewText({ node, isUp, fields }: FinalView, language: Language): string {
  return `${node}  ${isUp ? fieldsText(fields, language) : formatText(textFor('sequence.down'), language)}`
}

function repeatText(repeat: Repeat, language: Language): string {
  const route = [repeat.from, repeat.to].map((id) => clientLabel(id, language)).join(' → ')
  return `${repeat.count} × ${route}  ${messageText(repeat, language)}`
}

function textOf(text: string | CatalogueText, language: Language): string {
  return typeof text === 'string' ? text : formatText(text, language)
}
