/** `faultline test --system`: episodes of faults on a real system, each of which waits for the system to react. */
import { randomInt } from 'node:crypto'
import type { SystemTestOutcome } from '../contract/system-test.ts'
import { UserError } from '../../../contract/user-error.ts'
import { checkName } from '../../../core/narrative/verdict-text.ts'
import type { WorkloadId } from '../../../core/model/operation.ts'
import type { SystemNemesis } from '../../../core/model/external/system-nemesis.ts'
import { episodeProgress, systemNoteOf } from '../../../core/model/external/system-note.ts'
import { nameList } from '../../../core/narrative/name-list.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { wrapToWidth } from '../../../core/text/display-width.ts'
import { formatText } from '../../../core/text/format.ts'
import type { Language } from '../../../core/text/language.ts'
import { overrideOf } from '../../../host/experiments/setting-text.ts'
import { planSystemTest, runSystemTest } from '../host/system-test.ts'
import type { CheckedRun } from '../../../host/recording/recorded-run.ts'
import { runExperiment } from '../../../host/run/run-experiment.ts'
import { runLines } from '../../../host/run-store/run-lines.ts'
import { runResult } from '../../../host/run-store/run-result.ts'
import { writeAtomically } from '../../../platform/node/files.ts'
import { heapGuard } from '../../../platform/node/heap-guard.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import type { Experiment } from '../../../cli/run/experiment-source.ts'
import { TemporaryRun } from './kept-run.ts'
import { reportSaved } from '../../../cli/output/notice.ts'
import { checkRunOutputPath } from '../../../cli/output/out-file.ts'
import type { TraceEvent } from '../../../cli/run/run-command.ts'
import { shellCommand } from '../../../cli/output/shell-command.ts'
import { systemRun, systemWarning } from './system-source.ts'
import { printJson, type Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'

export interface SystemTestCommand {
  readonly system: string
  /** In seconds. */
  readonly timeout?: number | undefined
  readonly nemesis?: readonly SystemNemesis[] | undefined
  readonly workload?: WorkloadId | undefined
  readonly set: readonly string[]
  readonly out?: string | undefined
  readonly json?: boolean | undefined
  readonly language: Language
}

/** The fields of an experiment that `--set` may change. The test chooses the others. */
const settable = /^(nodes|seed|deadlineMs|recording|config\..+|workload\.(?!kind$).+)$/
const width = 100
const marks = { ok: '✓', illegal: '✗', unknown: '?' }

export async function systemTestCommand(
  command: SystemTestCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { system: path, timeout: seconds, nemesis: nemeses, workload, set, out, language } = command
  const fixed = set.map(overrideOf).find((setting) => !settable.test(setting.path))
  if (fixed !== undefined)
    throw new UserError(textFor('adapter.notForTest', { other: `--set ${fixed.path}` }))
  if (out !== undefined) checkRunOutputPath(out)
  // No run of real processes repeats exactly, so a fixed seed would only keep some orders of episodes from ever occurring.
  const { experiment: base } = await systemRun(path, { workload, set, seed: randomInt(1, 1_000_000) }, signal)
  const test = await planSystemTest(path, base, { seconds, nemeses, workload }, signal)
  const tell = (text: CatalogueText, prefix = ''): void =>
    terminal.err(`${prefix}${formatText(text, language)}\n`)
  const temporary = new TemporaryRun()
  const runs: CheckedRun[] = []
  const abortReasons: CatalogueText[] = []
  try {
    const outcome = await runSystemTest(test, async (experiment, launch) => {
      const { name, nodes, seed } = experiment
      tell(textFor('episode.round', { name, nodes, seed, workload: experiment.workload.kind }))
      const run = await runExperiment(experiment, {
        launch,
        signal,
        output: temporary.output,
        shouldFinish: heapGuard(),
        onAborted: (reason) => abortReasons.push(reason),
        onEvent(event) {
          const [warning, progress] = [systemWarning(event), progressOf(event)]
          if (warning !== null) tell(warning, 'faultline: ')
          if (progress !== null) tell(progress, `${(event.timeUs / 1_000_000).toFixed(1).padStart(6)} s  `)
        },
      })
      runs.push(run)
      return run.record
    })
    const { record } = runs.at(-1)!
    // An error of the adapter, or of the start, needs no more than its message.
    const isError = abortReasons.length > 0 && outcome!.answer !== 'illegal'
    const hasFailedRun = !isError && record.verdicts.some(({ answer }) => answer !== 'ok')
    const saved = (!isError && outcome!.answer !== 'ok') || out !== undefined ? temporary.keep(out) : null
    for (const reason of abortReasons) tell(reason, 'faultline: ')
    if (saved !== null) reportSaved(terminal, saved, language)
    if (isError) return exitCodes.badInput
    const experimentFile = hasFailedRun ? saveExperiment(record.experiment, saved!) : null
    if (command.json === true)
      printJson(terminal, { ...jsonOf(outcome!, runs, language), seed: base.seed, saved, experimentFile })
    else {
      const details = hasFailedRun ? [...runLines(runs.at(-1)!, language, { isRound: true }), ''] : []
      const repeat = experimentFile && shellCommand(['run', experimentFile, '--system', path])
      const hint =
        repeat === null ? [] : [formatText(textFor('episode.repeat', { command: repeat }), language)]
      const lines = [...details, ...outcomeLines(outcome!, runs, hasFailedRun, language), ...hint]
      terminal.out(`${lines.map(escapeLine).join('\n')}\n`)
    }
    return exitCodes[outcome!.answer]
  } catch (error) {
    const kept = signal?.aborted === true ? temporary.keepInterrupted() : null
    if (kept === null) throw error
    tell(textFor('cli.interruptedRunSaved', { path: kept }), 'faultline: ')
    return exitCodes.stopped
  } finally {
    temporary.remove()
  }
}

function progressOf(event: TraceEvent): CatalogueText | null {
  if (event.kind !== 'noted') return null
  const note = systemNoteOf(event.note)
  return note && episodeProgress(note, event.node)
}

/** Writes the faults as an ordinary experiment beside the run. They name roles, since other nodes may lead next time. */
function saveExperiment(experiment: Experiment, runPath: string): string {
  const { name, protocol, nodes, config, workload, checks, seed } = experiment
  const faults = experiment.faults.map(({ pinned: _, atMs, untilMs, ...action }) => ({
    ...action,
    atMs: Math.floor(atMs),
    untilMs: untilMs && Math.ceil(untilMs),
  }))
  const durationSeconds = Math.ceil(experiment.durationSeconds)
  const file = { name, protocol, nodes, config, workload, checks, seed, durationSeconds, faults }
  const path = `${runPath.replace(/\.faultline$/, '')}.experiment.json`
  writeAtomically(path, `${JSON.stringify(file, null, 2)}\n`)
  return path
}

/** With `hasDetails`, the lines of the failed run precede these, and give the reason. */
function outcomeLines(
  { answer, reason, tested, untested }: SystemTestOutcome,
  runs: readonly CheckedRun[],
  hasDetails: boolean,
  language: Language,
): string[] {
  const text = (sentence: CatalogueText): string => formatText(sentence, language)
  const block = (prefix: string, content: string): string[] =>
    wrapToWidth(content, width - 2).map((line, i) => `${i === 0 ? prefix : ' '} ${line}`)
  const verdicts = runs
    .flatMap(({ record }) => record.verdicts)
    .filter((verdict) => verdict.answer === answer)
  const checks = nameList([...new Set(verdicts.map(({ check }) => text(checkName(check, null))))])
  const headline = textFor(`episode.outcome.${answer}`, { checks, reason: reason ?? '' })
  return [
    ...block(marks[answer], text(headline)),
    ...block(' ', text(tested)),
    ...(hasDetails ? [] : untested.flatMap((item) => block('!', text(item)))),
  ]
}

function jsonOf(
  { answer, reason, counts, untested }: SystemTestOutcome,
  runs: readonly CheckedRun[],
  language: Language,
) {
  return {
    verdict: answer,
    reason: reason && formatText(reason, language),
    tested: counts,
    untested: untested.map((text) => formatText(text, language)),
    rounds: runs.map((run) => ({
      workload: run.record.experiment.workload.kind,
      episodes: run.record.measures.episodes ?? [],
      ...runResult(run, language),
    })),
  }
}
