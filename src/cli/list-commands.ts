import { phrase, type Language, type Sentence } from '../core/model/sentence.ts'
import { speak } from '../core/i18n/speak.ts'
import { readPresets } from '../host/presets/presets.ts'
import { protocolCards } from '../host/experiments/protocol-card.ts'
import { exitCodes } from './exit-code.ts'
import { warnOfSkipped } from './notice.ts'
import { printJson, type Terminal } from './terminal.ts'

export interface ListOptions {
  readonly json?: boolean | undefined
  readonly language: Language
}

export function presetsCommand(options: ListOptions, terminal: Terminal): number {
  const presets = readPresets(warnOfSkipped(terminal, options.language))
  if (options.json === true) printJson(terminal, presets)
  else
    for (const { id, title, story, expected } of presets)
      terminal.out(
        `${id}\n  ${title[options.language]} (${speak(phrase`expected`, options.language)}: ${expected})\n  ${story[options.language]}\n`,
      )
  return exitCodes.ok
}

export function protocolsCommand({ json, language }: ListOptions, terminal: Terminal): number {
  const cards = protocolCards(language)
  if (json === true) {
    printJson(terminal, cards)
    return exitCodes.ok
  }
  const say = (sentence: Sentence): string => speak(sentence, language)
  const field = (label: Sentence, text = ''): void =>
    terminal.out(`${`  ${say(label)}: ${text}`.trimEnd()}\n`)
  for (const card of cards) {
    const { processes, network, quorum, beyond } = card.faultModel
    const { min, max, default: usual } = card.nodeCount
    terminal.out(`${card.id}: ${card.title}\n  ${card.summary}\n`)
    field(phrase`paper`, card.paper)
    field(phrase`fault model`, `${processes}, ${network}`)
    field(phrase`quorum`, quorum)
    field(phrase`outside the fault model`, beyond.join(', '))
    field(phrase`cluster size`, say(phrase`${min} to ${max} nodes, ${usual} by default`))
    field(phrase`workloads`, card.workloads.join(', '))
    if (card.administers.length > 0) field(phrase`admin commands`, card.administers.join(', '))
    field(phrase`configuration`)
    for (const setting of card.config) {
      const range = setting.kind === 'number' ? ` (${setting.min}..${setting.max})` : ''
      const choices = setting.kind === 'choice' ? ` (${setting.choices.join(', ')})` : ''
      terminal.out(`    ${setting.name} = ${String(setting.default)}${range}${choices}\n`)
    }
    field(phrase`injected bugs (mutant)`)
    for (const { name, description, caughtBy } of card.mutants)
      terminal.out(`    ${name}: ${description} (${say(phrase`caught by ${caughtBy.join(', ')}`)})\n`)
  }
  return exitCodes.ok
}
