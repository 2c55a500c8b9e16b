import { describe, expect, test } from 'vitest'
import { ChecksSoFar } from '../../../src/core/lab/checks/checks-so-far.ts'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import type { ExperimentStep, LabCheck } from '../../../src/core/lab/lab.ts'
import type { LabRun } from '../../../src/core/lab/run/run-data.ts'
import { stepGoals } from '../../../src/core/lab/display/step-goals.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { RunBuilder, verdict } from './run-builder.ts'
import { crashStep, labOf } from './small-lab.ts'

const failover = new RunBuilder()
  .addElection(10, 'n1', 1)
  .injectFault(100, 'f1', 'crash', ['n1'])
  .addElection(340, 'n3', 2)
  .addServedOperation(350, 355, 'n3')
  .addServedOperation(700, 705, 'n3')
  .run()
const violating = { ...failover, verdicts: [verdict('linearizable', 'illegal')] }

describe('the goals of a step', () => {
  function lines(check: LabCheck, run: LabRun | null, secret = false): string[] {
    const step = { ...(labOf(crashStep).steps[0] as ExperimentStep), checks: [check], secret }
    return stepGoals(step, run === null ? [] : evaluateChecks([check], run).items).map(
      ({ state, title, detail }) =>
        [state, formatText(title, 'en'), detail && formatText(detail, 'en')].join('|'),
    )
  }

  test('name the guarantee that was violated', () => {
    const check = { kind: 'verdict', check: 'any', answer: 'ok' } as const
    expect(lines(check, null)).toEqual(['open|Every guarantee holds|'])
    expect(lines(check, violating)[0]).toMatch(/^failed.*Linearizability was violated/)
  })

  test('show a bound that only ensures a whole run only if it fails', () => {
    const check = { kind: 'measure', measure: 'operations', min: 0 } as const
    expect([lines(check, null), lines(check, failover)]).toEqual([[], []])
    expect(lines({ ...check, min: 50 }, failover)[0]).toMatch(/^failed.*needs 50/)
  })

  test('give away neither the size that the student must find nor a hidden bug', () => {
    expect(lines({ kind: 'measure', measure: 'nodes', max: 7 }, null)[0]).not.toContain('7')
    const check = { kind: 'verdict', check: 'linearizable', answer: 'illegal' } as const
    expect(lines(check, null, true)[0]).not.toContain('Linearizability')
    expect(lines(check, null)[0]).toContain('Linearizability')
  })
})

describe('a run in progress', () => {
  function outcomes(check: LabCheck, run: LabRun = failover): (boolean | null)[] {
    const soFar = new ChecksSoFar({ checks: [check], experiment: run.experiment })
    return [50, 200, 345, 800].map((ms) => {
      const events = [...run.events].filter(({ timeUs }) => timeUs <= ms * 1000)
      return soFar.items(run, (after) => events.filter(({ seq }) => seq > after))[0]?.passed ?? null
    })
  }

  test.each<[LabCheck, (boolean | null)[]]>([
    [{ kind: 'fault', fault: 'crash', target: 'leader' }, [null, true, true, true]],
    [{ kind: 'fail-over' }, [null, null, true, true]],
    [{ kind: 'served-after-fault' }, [null, null, null, true]],
    [{ kind: 'down', count: 1, minMs: 500 }, [null, null, null, true]],
    [{ kind: 'noted', note: 'role', min: 2 }, [null, null, true, true]],
    [{ kind: 'noted', note: 'role', max: 1 }, [null, null, false, false]],
    [{ kind: 'measure', measure: 'lostWrites', max: 0 }, [null, null, null, null]],
  ])('decides %j as soon as its events do', (check, expected) => {
    expect(outcomes(check)).toEqual(expected)
  })

  test('decides a guarantee only by a violation', () => {
    const check = { kind: 'verdict', check: 'linearizable', answer: 'ok' } as const
    expect(outcomes(check, { ...failover, verdicts: [verdict('linearizable', 'ok')] })[3]).toBeNull()
    expect(outcomes(check, violating)[3]).toBe(false)
    expect(outcomes({ ...check, answer: 'illegal' }, violating)[3]).toBe(true)
  })
})
