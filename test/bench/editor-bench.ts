import type { EditedLab } from '../../src/core/lab/editing/edited-lab.ts'
import { labOfTask } from '../../src/core/lab/editing/gaps.ts'
import { stepFromRun, withEnd, type RunStep } from '../../src/core/lab/editing/run-task.ts'
import { textbookSandbox } from '../../src/core/experiment/sandbox.ts'
import { EditorThread } from '../../src/host/labs/editor/editor-thread.ts'
import { simulateAttempt } from '../../src/host/labs/verification/lab-attempt.ts'
import { bareStartSeconds } from './bare-window.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { turnCount } from './fresh-window.ts'

/** The trial of "isolate the primary, and lose a write" after an edit, on the editor's warm thread. */
export async function editorBench(report: (figure: Figure) => void): Promise<void> {
  const bare = await bareStartSeconds()
  const sandbox = textbookSandbox('primary-backup')
  const runUntil = (finishAtMs: number) =>
    simulateAttempt({
      experiment: { ...sandbox, driver: 'simulated', config: { ...sandbox.config, mode: 'asynchronous' } },
      faults: [
        {
          kind: 'partition',
          shape: 'isolate',
          target: 'leader',
          clients: 'home',
          atMs: 3_000,
          untilMs: null,
        },
      ],
      finishAtMs,
    })
  const withGoal = (step: RunStep, min: number): RunStep => ({
    ...step,
    checks: [{ kind: 'measure', measure: 'leaderChanges', min, max: 99 }],
  })
  const taskUntil = (finishAtMs: number): RunStep =>
    withGoal(stepFromRun(runUntil(finishAtMs), 'task', { en: '' }), 1)
  const task = taskUntil(8_000)
  const edits = {
    'a goal': (turn: number) => withGoal(task, 1 / (turn + 2)),
    'the run': (turn: number) => withEnd(task, 8_100 + 100 * turn),
  }
  const thread = new EditorThread()
  try {
    await trialSeconds(thread, task)
    for (const [name, edit] of Object.entries(edits)) {
      const turns = []
      for (let turn = 0; turn < turnCount; turn++) turns.push(await trialSeconds(thread, edit(turn)))
      for (const [index, [rows, limit]] of (
        [
          ['its first two rows', 1],
          ['all rows', 5.5],
        ] as const
      ).entries()) {
        const seconds = quantile(sortAscending(turns.map((turn) => turn[index]!)), 0.5)
        report({
          name: `the trial after an edit of ${name}: ${rows}`,
          value: seconds / bare,
          unit: 'times the time',
          limit: { is: 'below', value: limit },
          detail: `${numberText(seconds)} s, against ${numberText(bare)} s`,
        })
      }
    }
    const [, usual] = await trialSeconds(thread, taskUntil(8_050))
    const [, large] = await trialSeconds(thread, taskUntil(80_500))
    report({
      name: "a lazy student's trial of a task of 80 s",
      value: large / usual,
      unit: 'times that of 8 s',
      limit: { is: 'below', value: 6 },
      detail: `${numberText(usual)} : ${numberText(large)} s`,
    })
  } finally {
    await thread.close()
  }
}

async function trialSeconds(thread: EditorThread, step: RunStep): Promise<[firstRows: number, all: number]> {
  const whole: EditedLab = { format: 12, id: 'bench', title: { en: '' }, steps: [step] }
  const [lab, startMs] = [labOfTask(whole, step), performance.now()]
  let trial = await thread.call('trial', lab, '', 1)
  const firstMs = performance.now()
  while (!trial.isDone) trial = await thread.call('trial', lab, '', trial.rows.length)
  if (trial.works !== true) throw new Error('The task of the benchmark does not work.')
  return [(firstMs - startMs) / 1000, (performance.now() - startMs) / 1000]
}
