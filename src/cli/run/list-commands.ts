import type { Preset } from '../../contract/preset.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import { readPresets } from '../../host/presets/presets.ts'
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
  const lines = [
    `${title[language]} (${labelled('cli.expected', formatText(textFor(`terminal.status.${expected}`), language))})`,
    story[language],
  ]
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
