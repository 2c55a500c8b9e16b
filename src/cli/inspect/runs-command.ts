/** `faultline runs`: lists the runs that the app has saved in the data folder. */
import { join } from 'node:path'
import type { RunSummary, UnreadableRun } from '../../contract/run.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { formatKey, formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import { labTitleOfRun } from '../../host/presets/shipped-labs.ts'
import { runTitles } from '../../host/presets/presets.ts'
import { RunLibrary } from '../../host/run-store/run-library.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import { pathExists } from '../../platform/node/files.ts'
import { defaultDataFolder } from '../../platform/node/folders.ts'
import { exitCodes } from '../exit-code.ts'
import { warn } from '../output/notice.ts'
import { printJson, type Terminal } from '../output/terminal.ts'
import { textTable } from '../output/text-table.ts'
import { escapeLine } from '../output/visible-text.ts'
import type { ListOptions } from '../run/list-commands.ts'

export function runsCommand({ json, language }: ListOptions, terminal: Terminal): number {
  const folder = join(defaultDataFolder(), 'runs')
  const pathOf = (id: string): string => join(folder, `${id}.faultline`)
  const { runs, unreadable } = readRuns(folder)
  if (json === true)
    printJson(terminal, {
      runs: runs.map((run) => runJson(run, pathOf(run.id), language)),
      unreadable: unreadable.map(({ id, problem }) => ({
        id,
        path: pathOf(id),
        problem: formatText(problem, language),
      })),
    })
  else if (runs.length > 0) terminal.out(`${tableLines(runs, language).join('\n')}\n`)
  else if (unreadable.length === 0)
    terminal.out(`${formatText(textFor('cli.noSavedRuns', { folder }), language, { escape: escapeLine })}\n`)
  for (const { problem } of unreadable) warn(terminal, problemAt(folder, problem), language)
  return exitCodes.ok
}

function readRuns(folder: string): { runs: RunSummary[]; unreadable: UnreadableRun[] } {
  if (!pathExists(folder)) return { runs: [], unreadable: [] }
  const library = new RunLibrary({ runs: folder, bin: join(defaultDataFolder(), 'bin') })
  return withDiskErrors(folder, () => ({ runs: library.list(), unreadable: library.unreadable() }))
}

function runJson(run: RunSummary, path: string, language: Language): object {
  const { id, name, protocol, mutant, driver, seed, recordedAt, answer, availability, deadlineMs } = run
  return {
    id,
    path,
    name,
    givenName: run.givenName ?? null,
    protocol,
    mutant,
    driver,
    seed,
    recordedAt,
    durationSeconds: run.workloadUs / 1_000_000,
    answer,
    availability,
    deadlineMs,
    headline: run.headline[language],
    labels: (run.labels ?? []).map(({ text }) => text[language]),
  }
}

function tableLines(runs: readonly RunSummary[], language: Language): string[] {
  const format = (key: string): string => formatKey(key, language)
  const headings = ['cli.runId', 'runs.recorded', 'runs.name', 'runs.protocol', 'runs.answer']
  const titleOf = runTitles(language)
  const rows = runs.map(({ id, recordedAt, name, givenName, protocol, driver, dataText, labels = [] }) => [
    id,
    localTime(recordedAt),
    givenName ?? labTitleOfRun(name)?.[language] ?? titleOf(name),
    `${protocol} · ${format(`report.driver.${driver}`)}`,
    [dataText[language], ...labels.map(({ kind }) => format(`runs.label.${kind}`))].join(' · '),
  ])
  return textTable([headings.map(format), ...rows.map((row) => row.map(escapeLine))], 'left')
}

/** Formats as `2026-01-31 14:05`. A time that cannot be read is shown as it was stored. */
function localTime(isoTime: string): string {
  const time = new Date(isoTime)
  if (Number.isNaN(time.getTime())) return isoTime
  const shifted = new Date(time.getTime() - time.getTimezoneOffset() * 60_000)
  return shifted.toISOString().slice(0, 16).replace('T', ' ')
}
