import { budgetOf } from '../../core/experiment/all-faults.ts'
import { mistakeIn } from '../../core/model/deed.ts'
import { targetText } from '../../core/fault/target-text.ts'
import { unreachedFaults } from '../../core/fault/unreached-faults.ts'
import type { Language, Sentence } from '../../core/model/sentence.ts'
import { documentLabels, overallAnswer } from '../../core/report/document.ts'
import { labelLines } from '../../core/report/table.ts'
import { budgetText, toldBudget } from '../../core/report/told-budget.ts'
import { verdictSentences } from '../../core/report/verdict-summary.ts'
import { struckText } from '../../core/trace/injection.ts'
import { speak, wordOf } from '../../core/words/speak.ts'
import { targetWords } from '../../core/words/target-words.ts'
import type { RecordedRun } from '../recording/recorded-run.ts'

/** What the command line says before a run. */
export function budgetLine(experiment: RecordedRun['experiment'], language: Language): string {
  return `budget: ${budgetText(budgetOf(experiment), language)}`
}

/** What the command line prints of a run as JSON. */
export function runResult(run: RecordedRun, language: Language) {
  const { experiment, measures, fingerprint } = run
  const { latencyMs } = measures
  return {
    name: experiment.name,
    protocol: experiment.protocol,
    mutant: mistakeIn(experiment),
    driver: experiment.driver,
    seed: experiment.seed,
    fingerprint,
    answer: overallAnswer(run.verdicts),
    unsafe: documentLabels(run).some(({ kind }) => kind === 'unsafe'),
    labels: labelLines(run, language),
    budget: toldBudget(run, language),
    operations: measures.operations,
    throughputPerSecond: measures.throughputPerSecond,
    latencyMs: latencyMs === null ? null : { p50: latencyMs.p50, p95: latencyMs.p95, p99: latencyMs.p99 },
    availability: measures.availability,
    recoveries: measures.recoveries,
    faults: measures.faults.map((fault) => ({
      kind: fault.kind,
      target: struckText(fault.kind, fault),
      effect: fault.effect,
      inert: fault.inert,
    })),
    unreached: unreachedFaults(experiment.faults, measures.faults).map((fault) => ({
      kind: fault.kind,
      target: targetText(fault),
      atMs: fault.atMs,
    })),
    verdicts: run.verdicts.map(({ check, answer, sentence, witness, promised }) => ({
      check,
      answer,
      promised: promised !== false,
      sentence: speak(sentence, language),
      witness: { ...witness, reasons: witness.reasons.map((reason: Sentence) => speak(reason, language)) },
    })),
  }
}

/** The same for people: a few lines. */
export function runLines(run: RecordedRun, language: Language): string[] {
  const result = runResult(run, language)
  const { operations, latencyMs, availability } = result
  const percent = availability === null ? 'not measurable' : `${(availability * 100).toFixed(1)} %`
  const latency =
    latencyMs === null
      ? '-'
      : `p50 ${latencyMs.p50.toFixed(2)} ms, p95 ${latencyMs.p95.toFixed(2)} ms, p99 ${latencyMs.p99.toFixed(2)} ms`
  return [
    `${result.name}: ${result.protocol}${result.mutant === null ? '' : ` (${result.mutant})`}, ${result.driver}, seed ${result.seed}`,
    ...result.labels.map((label) => `mind: ${label}`),
    `operations: ${operations.ok} ok, ${operations.fail} fail, ${operations.info} info; ${result.throughputPerSecond.toFixed(1)}/s; availability ${percent}`,
    `latency: ${latency}`,
    ...result.faults.map(
      (fault) =>
        `fault: ${wordOf(`fault.kind.${fault.kind}`, language)} ${targetWords(fault.target, language)}${fault.inert ? ' (had no effect)' : ''}`,
    ),
    ...result.unreached.map(
      ({ kind, target, atMs }) =>
        `fault: ${wordOf(`fault.kind.${kind}`, language)} ${targetWords(target, language)} at ${(atMs / 1000).toFixed(1)} s (${wordOf('fault.unreached', language)})`,
    ),
    ...result.verdicts.flatMap((verdict, i) => [
      `${verdict.answer.padEnd(8)}${verdictSentences(run.verdicts[i]!, result.protocol)
        .map((one) => speak(one, language))
        .join(' ')}`,
      ...(verdict.answer === 'ok' ? [] : verdict.witness.reasons.map((reason) => `          ${reason}`)),
    ]),
    `budget: ${result.budget.text}`,
    `fingerprint: ${result.fingerprint}`,
  ]
}
