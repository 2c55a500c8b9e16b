import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { languageOption, type Bar } from './command-bar.ts'
import { recoverPartialRun } from './partial-run.ts'

export function addRecover({ program, terminal }: Bar): void {
  program
    .command('recover')
    .description('Turn the trace of a killed run into a run file, and print its path.')
    .argument('<file>', 'the .partial file left by `run --out` or `branch`')
    .addOption(languageOption())
    .action((path: string) => {
      const out = recoverPartialRun(path)
      if (out === null)
        throw new Refusal(phrase`${path}: the run ended before its first event; the empty file was removed.`)
      terminal.out(`${out}\n`)
    })
}
