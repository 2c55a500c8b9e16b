import { writeAtomically } from '#platform/files.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import type { Language } from '../../../core/text/language.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import type { HistoryCheckProgress, OpenedSummary } from '../host/history-check.ts'
import type { NextStep } from '../host/history-result.ts'
import {
  isProvisional,
  mappingArguments,
  mappingJson,
  openEntriesOf,
  withOpenQuestion,
  type Mapping,
} from '../host/user-mapping.ts'
import { reportSaved } from '../../../cli/output/notice.ts'
import { shellCommand } from '../../../cli/output/shell-command.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'
import { isNoHistory } from '../../../cli/wrong-command.ts'

export interface MappedCommand {
  /** The command's name and arguments, as they were typed. */
  readonly words: readonly string[]
  /** Paths, or `-` for standard input. */
  readonly files: readonly string[]
  readonly saveMapping?: string | undefined
  readonly language: Language
}

/** Follows how a command reads its log, and saves or prints the mapping however the command ends. */
export class MappingOutput {
  readonly #path: string | undefined
  readonly #words: readonly string[]
  readonly #files: readonly string[]
  readonly #terminal: Terminal
  readonly #language: Language
  #mapping: Mapping | undefined
  #needsMapping = false
  /** The gaps in the mapping, if the log was refused because of them. */
  unmapped: readonly CatalogueText[] = []

  constructor({ words, files, saveMapping, language }: MappedCommand, terminal: Terminal) {
    this.#path = saveMapping
    this.#words = words
    this.#files = files
    this.#terminal = terminal
    this.#language = language
  }

  onProgress(progress: HistoryCheckProgress): void {
    if (progress.phase !== 'refused') return
    this.#mapping = progress.report.mapping
    this.unmapped = progress.unmapped
    this.#needsMapping = progress.unmapped.length > 0 && progress.report.format !== null
  }

  onOpened({ reading, models }: OpenedSummary): void {
    this.#mapping = reading.mapping
    this.#needsMapping = models.length === 0 && reading.guessed !== undefined
  }

  onChecked(verdicts: readonly Verdict[]): void {
    this.#mapping &&= withOpenQuestion(this.#mapping, verdicts)
    this.#needsMapping = false
  }

  /** The user's next step toward a verdict. */
  nextStep({ reading }: OpenedSummary, verdicts: readonly Verdict[]): NextStep {
    const mappingPath = this.#path
    if (!isProvisional(reading, verdicts)) return { mappingPath }
    const stated = JSON.parse(mappingJson(reading.mapping ?? {})) as Mapping
    const words = this.#words.filter(
      (word, index, all) => !/^--save-mapping(=|$)/.test(word) && all[index - 1] !== '--save-mapping',
    )
    const added = mappingPath === undefined ? mappingArguments(stated) : ['--mapping', mappingPath]
    const end = words.includes('--') ? words.indexOf('--') : words.length
    return { mappingPath, acceptCommand: shellCommand(words.toSpliced(end, 0, ...added)) }
  }

  /** Saves the mapping if that was asked for. Otherwise prints the draft for a log that was refused for lack of one. */
  end(): void {
    if (this.#mapping === undefined) return
    const [json, count] = [mappingJson(this.#mapping), openEntriesOf(this.#mapping).length]
    if (this.#path !== undefined) {
      writeAtomically(this.#path, json)
      reportSaved(this.#terminal, this.#path, this.#language)
      if (count > 0) this.#print([textFor('logFormat.openEntriesSaved', { count })])
    } else if (this.#needsMapping && !this.#files.some(isNoHistory))
      this.#print([textFor('logFormat.draft'), ...json.trimEnd().split('\n'), textFor('logFormat.draftStep')])
  }

  #print(lines: readonly (CatalogueText | string)[]): void {
    const texts = lines.map((line) => (typeof line === 'string' ? line : formatText(line, this.#language)))
    this.#terminal.err(`${texts.map(escapeLine).join('\n')}\n`)
  }
}
