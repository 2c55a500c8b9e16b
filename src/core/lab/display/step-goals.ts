/** An experiment's checks as the student reads them: before a run, while it is in progress, and after it. */
import { unreachable } from '../../base/unreachable.ts'
import { leaderWord } from '../../protocol/_parts/leader-word.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { canBeMetEarly } from '../checks/checks-so-far.ts'
import { guaranteeOf } from '../checks/evaluate.ts'
import { evidenceText, stepEvidence } from '../checks/evidence.ts'
import type { Bounds, ExperimentStep, LabCheck, LabCheckItem, LocalizedText } from '../lab.ts'
import { describeQuantity, isYesNo, unmeasured, type NumberCheck } from '../checks/number-check.ts'
import { formatQuantity } from '../run/quantity.ts'
import { restartTargetText } from '../checks/restart-check.ts'
import { faultKindOf, needsLastingFault } from '../advice/student-task.ts'
import { followsAnother } from '../events/event-goal.ts'
import { eventText } from '../events/event-text.ts'
import { termsOfGoal } from '../events/goal-terms.ts'
import { hasLetters } from '../events/node-letters.ts'

export interface StepGoal {
  /** `experiment` stands for the requirement that the run is of the step's experiment. */
  readonly kind: LabCheck['kind'] | 'experiment'
  readonly state: 'open' | 'met' | 'failed'
  /** The goal is met while the fault lasts, at any time of the run, or only by the finished run. */
  readonly phase: 'fault' | 'run' | 'end'
  readonly title: CatalogueText
  /** The lab's own words, which are shown in place of `title`. */
  readonly label?: LocalizedText
  readonly detail: CatalogueText | null
  /** The read or transaction that the step is about, if it is the one that met this goal. */
  readonly evidence?: CatalogueText
  readonly help?: LocalizedText
}

type Wording = Pick<StepGoal, 'title' | 'detail'>

/** `items` are the results of the step's checks, in their order. A check without one is open. */
export function stepGoals(step: ExperimentStep, items: readonly (LabCheckItem | null)[] = []): StepGoal[] {
  const isRestMet =
    items.length > 0 &&
    step.checks.every(
      (check, index) => ensuresWholeRun(check) || check.kind === 'restarted' || items[index]?.passed,
    )
  const { subject } = stepEvidence(step.checks, items)
  const goals = step.checks.flatMap((check, index): StepGoal[] => {
    const isPremature = items[index]?.passed === true && lacksFault(check, step.checks, items)
    const item = isPremature ? null : (items[index] ?? null)
    const state = stateOf(item)
    if (isGuard(step, check) && state !== 'failed') {
      // Before format 9, the last open check is listed even so.
      if (step.shows !== undefined || state === 'met' || !isRestMet) return []
    }
    const evidence = item?.evidence === subject ? evidenceText(subject) : null
    return [
      {
        kind: check.kind,
        state,
        phase: phaseOf(check),
        ...(evidence && { evidence }),
        ...wordingOf(check, item, step),
        ...(check.label && { label: check.label }),
        ...(item?.help && { help: item.help }),
        ...(isSaidByLabel(step, check, state === 'met') && { detail: null }),
      },
    ]
  })
  // Several guards may rule out the same shortcut.
  const isRepeated = ({ label, state }: StepGoal, index: number): boolean =>
    step.shows !== undefined &&
    label !== undefined &&
    goals.slice(0, index).some((earlier) => earlier.state === state && earlier.label?.en === label.en)
  return goals.filter((goal, index) => !isRepeated(goal, index))
}

/** The goals after a run of another experiment, which decides none of them. */
export function goalsOfOtherRun(step: ExperimentStep, problem: CatalogueText): StepGoal[] {
  return [
    {
      kind: 'experiment',
      state: 'failed',
      phase: 'run',
      title: textFor('goals.experiment'),
      detail: problem,
    },
    ...stepGoals(step),
  ]
}

/** Whether the check's own sentence would only add a figure that is no part of the lesson, or repeat its label. */
export function isSaidByLabel(
  { shows }: Pick<ExperimentStep, 'shows'>,
  check: LabCheck,
  isMet: boolean,
): boolean {
  if (shows === undefined || check.label === undefined) return false
  return check.guard === true || check.kind === 'noted' || (isMet && check.kind === 'fault')
}

/** Whether the check only rules out a shortcut, and so is no goal. A step of a format before 9 does not declare that. */
export function isGuard({ shows }: Pick<ExperimentStep, 'shows'>, check: LabCheck | undefined): boolean {
  return shows === undefined ? ensuresWholeRun(check) : check?.guard === true
}

/** Whether the check only rules out a run that was cut short. */
function ensuresWholeRun(check: LabCheck | undefined): boolean {
  return check?.kind === 'measure' && check.measure === 'operations' && check.max === undefined
}

/** Whether the check is about a fault that the step's other checks have not accepted, such as one on the wrong node. */
function lacksFault(
  check: LabCheck,
  checks: readonly LabCheck[],
  items: readonly (LabCheckItem | null)[],
): boolean {
  if (!needsLastingFault(check) && check.kind !== 'healed') return false
  const kind = faultKindOf(check)
  const asking = checks.flatMap((other, index) =>
    other.kind === 'fault' && (kind ?? other.fault) === other.fault ? index : [],
  )
  return asking.length > 0 && !asking.some((index) => items[index]?.passed)
}

function stateOf(item: LabCheckItem | null): StepGoal['state'] {
  if (item === null || item.isOpen) return 'open'
  return item.passed ? 'met' : 'failed'
}

function phaseOf(check: LabCheck): StepGoal['phase'] {
  if (!canBeMetEarly(check)) return 'end'
  return needsLastingFault(check) ? 'fault' : 'run'
}

function wordingOf(check: LabCheck, item: LabCheckItem | null, step: ExperimentStep): Wording {
  const titled = (title: CatalogueText): Wording => ({ title, detail: item?.sentence ?? null })
  const role = leaderWord(protocolInfoOf(step.experiment))
  switch (check.kind) {
    case 'fault': {
      const values = { kind: check.fault, fault: `fault.kind.${check.fault}`, role }
      return titled(textFor(check.target === 'leader' ? 'goals.faultOfLeader' : 'goals.fault', values))
    }
    case 'fail-over':
      return titled(textFor('goals.failover', { role }))
    case 'served-after-fault':
      return titled(textFor('goals.served'))
    case 'minority-silent':
      return titled(textFor('goals.minoritySilent'))
    case 'majority-served':
      return titled(textFor('goals.majorityServed'))
    case 'no-inert-fault':
      return titled(textFor('goals.noInertFault'))
    case 'blocked':
      return titled(textFor('goals.blocked', { min: check.minMs }))
    case 'down':
      return titled(textFor('goals.down', { count: check.count, min: check.minMs }))
    case 'restarted':
      return titled(textFor('goals.restarted', { who: restartTargetText(check, step.experiment) }))
    case 'healed':
      return titled(textFor('goals.healed', { kind: check.fault }))
    case 'moved':
      return { title: textFor('goals.moved'), detail: null }
    case 'event': {
      const title = textFor('goals.event', { event: eventText(check.event, protocolInfoOf(step.experiment)) })
      return item?.passed === false ? titled(title) : { title, detail: eventDetail(check, step.checks) }
    }
    case 'verdict': {
      const isOk = check.answer === 'ok'
      if (check.check === 'any') {
        const title = textFor(isOk ? 'goals.allHold' : 'goals.anyViolated')
        return isOk && item?.passed ? { title, detail: null } : titled(title)
      }
      // The guarantee's name would give a hidden bug away before the run.
      if (step.secret && !isOk && item === null) return titled(textFor('goals.anyViolated'))
      const values = guaranteeOf(check.check, step.experiment)
      const title = textFor(isOk ? 'goals.holds' : 'goals.violated', values)
      return item?.passed === false ? titled(title) : { title, detail: textFor('goals.definition', values) }
    }
    case 'measure':
    case 'noted':
    case 'ratio':
      return numberWording(check, item)
    default:
      return unreachable(check)
  }
}

function eventDetail(check: LabCheck, checks: readonly LabCheck[]): CatalogueText | null {
  const [terms, order] = [termsOfGoal(check, checks), followsAnother(check, checks) ? 'after' : 'any']
  if (terms === null) return order === 'after' ? textFor('goals.afterPrevious') : null
  return textFor('goals.termsOfEvent', { terms, order, choice: hasLetters(check, checks) ? 'own' : 'none' })
}

function numberWording(check: NumberCheck, item: LabCheckItem | null): Wording {
  const since = 'since' in check && check.since !== 'run' && { when: 'goals.sinceFault' }
  const values = { ...item?.sentence.values, ...describeQuantity(check), ...since, ...boundValues(check) }
  const worded = (title: string, detail: string): Wording => ({
    title: textFor(title, values),
    detail: item && (item.sentence.values['value'] === unmeasured ? item.sentence : textFor(detail, values)),
  })
  if (check.kind === 'ratio') return worded('goals.ratio', 'goals.ratioValue')
  if (isYesNo(check)) {
    const yesNo = worded((check.min ?? 0) > 0 ? 'goals.yes' : 'goals.no', 'goals.value')
    return item?.passed ? { ...yesNo, detail: null } : yesNo
  }
  if (ensuresWholeRun(check)) return worded('goals.wholeRun', 'goals.tooFewRequests')
  // The bound is the size that the student has to find.
  if (check.kind === 'measure' && check.measure === 'nodes' && check.min === undefined)
    return worded('goals.smallCluster', 'goals.nodes')
  const wording = worded('goals.number', 'goals.value')
  // The label says that something happens, so a count beneath it would have no unit.
  const onlyHappens = check.kind === 'noted' || (check.min === 1 && check.max === undefined)
  return check.label !== undefined && onlyHappens ? { ...wording, detail: null } : wording
}

function boundValues(bounds: Bounds): CatalogueText['values'] {
  const { min, max } = bounds
  const kind = boundKind(bounds)
  const [low, high] = [formatQuantity(min ?? 0), formatQuantity(max ?? 0)]
  return { min: low, bound: textFor('goals.bound', { kind, min: low, max: high }) }
}

function boundKind({ min, max }: Bounds): 'min' | 'zero' | 'exactly' | 'max' | 'between' {
  if (max === undefined) return 'min'
  if (max === 0) return 'zero'
  if (max === (min ?? 0)) return 'exactly'
  return min === undefined ? 'max' : 'between'
}
