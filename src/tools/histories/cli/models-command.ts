import { textFor } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import { historyModelInfos, type Language } from '../host/history-result.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { printJson, type Terminal } from '../../../cli/output/terminal.ts'

/** Lists the history models, with their operations and checks. */
export function modelsCommand(
  { json, language }: { readonly json?: boolean | undefined; readonly language: Language },
  terminal: Terminal,
): number {
  const models = historyModelInfos().map(({ id, title, operations, checks, onRequest }) => ({
    id,
    title: title[language],
    operations: operations[language],
    checks,
    onRequest,
  }))
  if (json === true) printJson(terminal, models)
  else
    for (const { id, title, operations, checks, onRequest } of models) {
      const names = checks.map((check) =>
        onRequest.includes(check) ? formatText(textFor('cli.checkOnRequest', { check }), language) : check,
      )
      const lines = textFor('cli.modelLines', { id, title, operations, checks: names.join(', ') })
      terminal.out(`${formatText(lines, language)}\n`)
    }
  return exitCodes.ok
}
