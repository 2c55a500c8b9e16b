import type { Preset } from '../../contract/preset.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import { readPresets } from '../../host/presets/presets.ts'
import { describeProtocols } from '../../host/experiments/protocol-description.ts'
import { exitCodes } from '../exit-code.ts'
import { warnOfSkipped } from '../output/notice.ts'
import { printJson, type Terminal } from '../output/terminal.ts'

export interface ListOptions {
  readonly json?: boolean | undefined
  readonly language: Language
}

export function presetsCommand(options: ListOptions, terminal: Terminal): number {
  const presets = readPresets(warnOfSkipped(terminal, options.language))
  if (options.json === true) printJson(terminal, presets)
  else
    for (const preset of presets)
      terminal.out(`${[preset.id, ...presetLines(preset, options.language)].join('\n  ')}\n`)
  return exitCodes.ok
}

function presetLines(
  { id, title, story, expected, published, comparison }: Preset,
  language: Language,
): string[] {
  const labelled = (key: string, text: string): string => `${formatText(textFor(key), language)}: ${text}`
  const lines = [`${title[language]} (${labelled('cli.expected', expected)})`, story[language]]
  if (published !== undefined)
    lines.push(
      labelled(`story.published-${published.kind}`, published.account[language]),
      ...published.sources,
      labelled('story.simplified', published.simplified[language]),
    )
  if (comparison !== undefined)
    lines.push(labelled('story.decidingSetting', comparison.effect[language]), `faultline compare ${id}`)
  return lines
}

export function protocolsCommand({ json, language }: ListOptions, terminal: Terminal): number {
  const protocolInfos = describeProtocols(language)
  if (json === true) {
    printJson(terminal, protocolInfos)
    return exitCodes.ok
  }
  const format = (sentence: CatalogueText): string => formatText(sentence, language)
  const printField = (label: CatalogueText, text = ''): void =>
    terminal.out(`${`  ${format(label)}: ${text}`.trimEnd()}\n`)
  for (const info of protocolInfos) {
    const { processes, network, quorum, beyond } = info.faultModel
    const { min, max, default: defaultCount } = info.nodeCount
    terminal.out(`${info.id}: ${info.title}\n  ${info.summary}\n`)
    printField(textFor('cli.paper'), info.paper)
    printField(textFor('cli.faultModel'), `${processes}, ${network}`)
    printField(textFor('cli.quorum'), quorum)
    printField(textFor('runs.label.beyond'), beyond.join(', '))
    printField(
      textFor('cli.clusterSize'),
      format(textFor('cli.clusterSizeRange', { min, max, defaultCount })),
    )
    printField(textFor('cli.workloads'), info.workloads.join(', '))
    if (info.administers.length > 0) printField(textFor('cli.adminCommands'), info.administers.join(', '))
    printField(textFor('cli.configuration'))
    for (const setting of info.config) {
      const range = setting.kind === 'number' ? ` (${setting.min}..${setting.max})` : ''
      const choices = setting.kind === 'choice' ? ` (${setting.choices.join(', ')})` : ''
      terminal.out(`    ${setting.name} = ${String(setting.default)}${range}${choices}\n`)
    }
    printField(textFor('cli.injectedBugs'))
    for (const { name, description, caughtBy } of info.mutants)
      terminal.out(
        `    ${name}: ${description} (${format(textFor('cli.caughtBy', { caughtBy: caughtBy.join(', ') }))})\n`,
      )
  }
  return exitCodes.ok
}
