import { describe, expect, test } from 'vitest'
import { prng } from '../../../../src/core/base/prng.ts'
import { checkTrace } from '../../../../src/core/check/run/check-trace.ts'
import { checkSetup } from '../../../../src/core/experiment/run-setup.ts'
import { hasDrill } from '../../../../src/core/lab/incident/actions.ts'
import type { IncidentStep } from '../../../../src/core/lab/incident/incident.ts'
import { attemptOf } from '../../../../src/core/lab/incident/recorded-attempt.ts'
import { shufflesOf, withShuffle } from '../../../../src/core/lab/incident/shuffle.ts'
import {
  SimulatedAttempt,
  simulateWay,
  type SimulatedWay,
} from '../../../../src/core/lab/incident/simulate-way.ts'
import { nodeIds } from '../../../../src/core/model/identity.ts'
import type { OperatorAction } from '../../../../src/core/model/operator-action.ts'
import { operatorActionText } from '../../../../src/core/narrative/operator-action-text.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { languages } from '../../../../src/core/text/language.ts'
import { historyOf } from '../../../../src/core/trace/history.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { verifyIncidents } from '../../../../src/host/labs/verification/incident-verification.ts'
import { breadth, isSoak } from '../../../soak.ts'
import { english, incidentIds, incidentOf, labOf } from './incidents.ts'

function offeredActions({ incident, experiment }: IncidentStep): OperatorAction[] {
  return [
    ...incident.actions.flatMap((kind): OperatorAction[] =>
      kind === 'add-node' ? [{ kind }] : nodeIds(experiment.nodes + 1).map((node) => ({ kind, node })),
    ),
    ...incident.settings.flatMap(({ setting, values }) =>
      values.map((value) => ({ kind: 'set', setting, value }) as const),
    ),
    ...(hasDrill(incident) ? [{ kind: 'drill' } as const] : []),
  ]
}

/** Compares the outcome with the run's own checkers and history, and the actions' results with its events. */
function expectTrueAccount(step: IncidentStep, run: SimulatedWay): void {
  const { outcome, actions, goals, symptom } = run.state
  const context = JSON.stringify(actions.map(({ action, atUs }) => [atUs, action]))
  const events = run.events.filter(({ timeUs }) => timeUs <= outcome.atUs)
  const setup = { ...checkSetup(run.experiment), checks: [step.experiment.workload.kind] }
  expect(attemptOf(step, run).outcome.kind, context).toBe(outcome.kind)
  expect(outcome.kind, context).not.toBe('void')
  expect(() => validExperiment(run.experiment)).not.toThrow()
  if (outcome.kind === 'harmed') expect(checkTrace(setup, events)[0]!.answer, context).toBe('illegal')
  if (outcome.kind === 'repaired') {
    expect(checkTrace(setup, run.events)[0]!.answer, context).toBe('ok')
    const recent = historyOf(events).filter(({ returnUs }) => (returnUs ?? 0) > outcome.atUs - 4e6)
    const prompt = recent.filter(
      ({ callUs, returnUs }) => returnUs! - callUs <= step.experiment.deadlineMs! * 1000,
    )
    // The history also has the lab's own read, which may be late.
    expect(prompt.length, context).toBeGreaterThanOrEqual(Math.max(5, 0.8 * (recent.length - 1)))
    const drills = actions.filter(({ action, status }) => action.kind === 'drill' && status === 'done')
    expect(drills, context).toHaveLength(Number(hasDrill(step.incident)))
  }
  const happened = (kind: string, node: string, sinceUs: number): boolean =>
    events.some(
      (event) => event.kind === kind && 'node' in event && event.node === node && event.timeUs >= sinceUs,
    )
  const isReplaced = (node: string): boolean =>
    step.incident.replaceable &&
    actions.some(({ action }) => action.kind === 'replace-empty' && action.node === node)
  for (const node of step.incident.gone.filter((one) => !isReplaced(one)))
    expect(happened('started', node, 1), context).toBe(false)
  for (const { result, atUs } of actions) {
    const [, node, verb] = /^(n\d) (started|stopped|crashed)/.exec(english(result)) ?? []
    if (node !== undefined)
      expect(happened(verb === 'started' ? verb : 'crashed', node, atUs), context).toBe(true)
  }
  const texts = [
    symptom,
    ...[outcome, ...goals].map(({ sentence }) => sentence),
    ...actions.flatMap(({ action, result }) => [
      operatorActionText(action, step.experiment.protocol),
      result,
    ]),
  ]
  for (const language of languages)
    expect(texts.map((text) => formatText(text, language)).join('\n')).not.toMatch(
      /[a-z]\.[a-z]|[{}]|undefined/,
    )
}

describe.each(incidentIds)('the incident %s', (id) => {
  const step = incidentOf(id)
  const orders = shufflesOf(step.incident)
  const shuffled = (seed: number): IncidentStep =>
    withShuffle(step, step.incident, orders[seed % orders.length]!)

  test.each(step.incident.ways.map(({ title, outcome }, index) => [title.en, outcome, index] as const))(
    '"%s" ends as %s',
    (_, outcome, index) => {
      for (let seed = index; seed < index + breadth(1, 12); seed++) {
        const own = shuffled(seed)
        const run = simulateWay(own, own.incident.ways[index]!.actions, {
          seed,
          actAtMs: 10_000 + 1_700 * seed,
        })
        expect(run.state.outcome.kind, `seed ${seed}`).toBe(outcome)
        expectTrueAccount(own, run)
      }
    },
  )

  test.runIf(isSoak)(
    'has true facts and quotations in every order of its nodes, and waits for a slow student',
    () => {
      expect(verifyIncidents(labOf(id)).flatMap(({ problems }) => problems.map(english))).toEqual([])
    },
  )

  test('gives a true account of every action in turn', () => {
    const attempt = new SimulatedAttempt(step)
    for (const action of offeredActions(step)) attempt.take(action)
    attempt.wait(20_000)
    expectTrueAccount(step, attempt.finish())
  })

  test.runIf(step.incident.actions.includes('stop'))('is not repaired by stopping all nodes', () => {
    const { state } = simulateWay(
      step,
      nodeIds(3).map((node) => ({ kind: 'stop', node })),
    )
    expect([state.outcome.kind, state.facts.percent]).toEqual(['unrepaired', 0])
  })

  test('gives a true account of random actions', () => {
    for (let seed = 1; seed <= breadth(2, 60); seed++) {
      const [own, random] = [shuffled(seed), prng(seed, id)]
      const offered = offeredActions(own)
      const attempt = new SimulatedAttempt(own, seed)
      for (let count = 0; count < 8; count++) {
        attempt.take(offered[random.integer(0, offered.length - 1)]!)
        attempt.wait(random.integer(0, random.chance(0.5) ? 300 : 7000))
      }
      if (hasDrill(own.incident)) attempt.take({ kind: 'drill' })
      attempt.wait(10_000)
      expectTrueAccount(own, attempt.finish())
    }
  })
})
