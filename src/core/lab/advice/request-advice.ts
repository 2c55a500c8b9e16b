/** Advises a student whose step asks for a request, and for no fault. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { isOwnRequest } from '../../model/intervention.ts'
import { isReadOnly } from '../../model/operation.ts'
import { canBeMetEarly } from '../checks/checks-so-far.ts'
import { itemsOfTry } from '../checks/evaluate.ts'
import { asksFor } from '../checks/evidence.ts'
import type { LabCheck } from '../lab.ts'
import type { LabRunData } from '../run/run-data.ts'
import { staleReadsIn } from '../run/stale-reads.ts'
import type { Advice, AdvisedRequest, AdvisedStep } from './advice.ts'

/** Without a fault, only an intervention such as a held message keeps a request waiting for this long. */
const answerWaitMs = 5000

/** The step's request comes first. A goal that asks for a stale read then needs a read of the same key. */
export function requestAdvice(
  { checks, experiment, advice }: AdvisedStep,
  runData: LabRunData,
): Advice | null {
  const request = advice?.request
  // Without a receiver, choosing one is the student's task, and only the step's own words can help.
  if (request?.node === undefined) return null
  const { deeds = [] } = runData.run.experiment
  const sent = deeds.flatMap((deed): AdvisedRequest[] =>
    isOwnRequest(deed) ? [{ operation: deed.operation, ...(deed.node && { node: deed.node }) }] : [],
  )
  const goals = checks.filter(canBeMetEarly)
  // The measures of a run in progress lag behind its history, and the advice would ask for the read again meanwhile.
  const isMet = (goal: LabCheck): boolean =>
    goal.kind === 'measure' && asksFor('staleReads', goal)
      ? staleReadsIn({ fromUs: 0, untilUs: Infinity }, runData).length >= (goal.min ?? 0)
      : itemsOfTry([goal], runData, checks)[0]!.passed
  const unmet = goals.filter((goal) => !isMet(goal))
  const isAfterMistake = sent.length > (goals.some((goal) => asksFor('staleReads', goal)) ? 2 : 1)
  if (unmet.length === 0) return { move: { kind: 'finish' }, isAfterMistake }

  const scriptedCount = (experiment.deeds ?? []).filter(({ kind }) => kind === 'ask').length
  const completedCount = runData.history.filter(({ returnUs }) => returnUs !== null).length
  if (completedCount < scriptedCount + sent.length) {
    const waitedMs = runData.endUs / 1000 - Math.max(0, ...deeds.map(({ atMs }) => atMs))
    return waitedMs > (advice?.retryAfterMs ?? answerWaitMs)
      ? { move: { kind: 'run-again', why: 'stuck' }, isAfterMistake: true }
      : { move: { kind: 'wait', for: 'answer' }, isAfterMistake }
  }

  const { operation } = request
  const read: AdvisedRequest | null =
    'key' in operation && unmet.every((goal) => asksFor('staleReads', goal))
      ? { ...request, operation: { f: 'read', key: operation.key } }
      : null
  const hasJustRead = sent.length > 0 && isReadOnly(sent.at(-1)!.operation)
  const stray = sent.find((other) => !isReadOnly(other.operation) && !isSameRequest(other, request))
  if (stray !== undefined && (read === null || hasJustRead))
    return { move: { kind: 'run-again', why: 'stray', request: stray }, isAfterMistake: true }
  return {
    move: { kind: 'send', request: read ?? request },
    isAfterMistake: sent.length > (read === null ? 0 : 1),
  }
}

/** A wanted request without a receiver may go to any node. */
export function isSameRequest(sent: AdvisedRequest, wanted: AdvisedRequest): boolean {
  const isSameNode = wanted.node === undefined || sent.node === wanted.node
  return isSameNode && canonicalJson(sent.operation) === canonicalJson(wanted.operation)
}
