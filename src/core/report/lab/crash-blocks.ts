/** The crashes of a live step: the dead node's disk, beside its memory before the crash and after the restart. */
import { driverCapabilities, type Experiment } from '../../experiment/experiment.ts'
import { transactionOnDiskText } from '../../lab/run/blocked-transaction.ts'
import { stepEvidence, type Evidence } from '../../lab/checks/evidence.ts'
import type { ExperimentStep, LabCheckItem, RestartCheck } from '../../lab/lab.ts'
import { variableGloss } from '../../lab/run/memory-changes.ts'
import { shownCrash } from '../../lab/checks/restart-check.ts'
import { commaList } from '../../narrative/name-list.ts'
import { valueText } from '../../narrative/sequence/fields.ts'
import { rowMeaning } from '../../protocol/contract.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { txidText } from '../../text/argument-types.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import { element, markupText, type Markup } from '../result/markup.ts'
import { paragraphs, table, type Block, type Table } from '../sections.ts'
import type { ShownCrash } from './lab-work.ts'
import type { ReportParts } from './report-parts.ts'

/** For each of the step's checks, the crash that it was decided on. */
export function crashBlocks(
  { id, checks }: ExperimentStep,
  items: readonly LabCheckItem[],
  experiment: Experiment,
  parts: ReportParts,
): Block[] {
  const crashes = parts.work.crashes[id] ?? []
  const { subject } = stepEvidence(checks, items)
  return checks.flatMap((check) => {
    if (check.kind !== 'restarted') return []
    const shown = shownCrash(check, checks, items, crashes)?.crash
    const crash = crashes.find(({ seq }) => seq === shown?.seq)
    return crash === undefined ? [] : crashBlock(check, crash, crashes, subject, experiment, parts)
  })
}

function crashBlock(
  { tables: names }: RestartCheck,
  { node, atUs, tables, memory }: ShownCrash,
  crashes: readonly ShownCrash[],
  subject: Evidence | null,
  experiment: Experiment,
  parts: ReportParts,
): Block {
  const protocol = protocolInfoOf(experiment)
  const named = names.flatMap((name) => tables.filter(({ table: other }) => other === name))
  const finding = transactionOnDiskText(subject, { node, atUs, tables: named }, crashes)
  const findingRows =
    subject?.kind === 'transaction' && finding !== null
      ? [[txidText(subject.txid), parts.format(finding)]]
      : []
  const rows = named.flatMap(({ table: name, rowCount, rows: tail }) => [
    ...(tail.length < rowCount
      ? [[name, parts.say('labReport.earlierRows', { count: rowCount - tail.length })]]
      : []),
    ...tail.map((row) => {
      const meaning = rowMeaning(protocol, { table: name, ...row }, 'crash')
      return [name, meaning === null ? `${row.key}: ${valueText(row.value)}` : parts.format(meaning)]
    }),
  ])
  const value = (text: CatalogueText | null): string => (text === null ? '–' : parts.format(text))
  const nameOf = (text: CatalogueText): string => {
    const remark = variableGloss(text)
    return remark === null ? parts.format(text) : parts.say('result.remarked', { text, remark })
  }
  const changes = (memory ?? []).map(({ label, before, after, kind }) => [
    nameOf(label),
    kind === 'kept' ? value(before) : `${value(before)} → ${value(after)}`,
    parts.say(`restart.change.${kind}`),
  ])
  const source = driverCapabilities[experiment.driver].hasNodeThreads ? 'recording' : 'simulation'
  const sides: readonly (readonly [title: string, about: string, rows: Table])[] = [
    [
      parts.say('restart.disk', { node }),
      rows.length === 0
        ? parts.say('restart.noRows', { tables: commaList(names) })
        : parts.say(`restart.source.${source}`, { node }),
      [...findingRows, ...rows],
    ],
    [
      parts.say('restart.memory', { node }),
      memory === null ? parts.say('restart.memoryUnknown', { node }) : parts.say('labReport.memoryAbout'),
      changes,
    ],
  ]
  const side = ([title, about, cells]: (typeof sides)[number]): Markup =>
    element(
      'li',
      {},
      element('b', {}, title),
      element('p', { class: 'note' }, about),
      element(
        'table',
        {},
        cells.map((row) =>
          element(
            'tr',
            {},
            row.map((cell) => element('td', {}, cell)),
          ),
        ),
      ),
    )
  return {
    kind: 'figure',
    html: () => markupText(element('ul', { class: 'entries pair crash' }, sides.map(side))),
    text: () =>
      sides.flatMap(([title, about, cells]) => [
        ...paragraphs(about),
        ...table(
          (cells[0] ?? []).map((_, i) => (i === 0 ? title : '')),
          cells,
        ),
      ]),
  }
}
