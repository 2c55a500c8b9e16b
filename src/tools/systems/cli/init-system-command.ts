/** `faultline init --system`: writes the template of an adapter. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodes } from '../../../cli/exit-code.ts'
import { shellCommand } from '../../../cli/output/shell-command.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'
import { ambientDeclarations, exists, isInstalledFor, writeNew } from '../../../cli/protocols/init-command.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import type { Language } from '../../../core/text/language.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { resourcesFolder } from '../../../platform/node/shipped.ts'

/** For each folder of resources/systems/: its client package, and the setting that changes its experiment's outcome. */
const systemTemplates = {
  redis: { client: 'ioredis', fix: 'wait=1' },
  'redis-lock': { client: 'ioredis', fix: 'fencing=true' },
  postgres: { client: 'pg', fix: 'synchronous=true' },
  mongodb: { client: 'mongodb', fix: 'majority=true' },
  zookeeper: { client: 'node-zookeeper-client', fix: 'barrier=true' },
  http: { client: null, fix: 'reads=primary' },
}

export type SystemTemplate = keyof typeof systemTemplates

export interface InitSystemCommand {
  readonly folder: string
  readonly system: SystemTemplate
  readonly language: Language
}

export function initSystemCommand(
  { folder, system, language }: InitSystemCommand,
  terminal: Terminal,
): number {
  const source = join(resourcesFolder, 'systems', system)
  const names = readdirSync(source).sort()
  // Another system's experiment.json, if kept, would not fit this adapter.
  const taken = names.map((name) => join(folder, name)).find(exists)
  if (taken !== undefined) throw new UserError(problemAt(taken, textFor('source.wouldOverwrite')))
  withDiskErrors(folder, () => mkdirSync(folder, { recursive: true }))
  for (const name of names)
    writeNew(join(folder, name), readFileSync(join(source, name), 'utf8'), terminal, language)
  const adapter = join(folder, `${system}.ts`)
  if (!isInstalledFor(adapter, 'faultline') && !exists(join(folder, 'faultline.d.ts')))
    writeNew(join(folder, 'faultline.d.ts'), ambientDeclarations(), terminal, language)
  const say = (key: string, command: string): void =>
    terminal.out(`${escapeLine(formatText(textFor(key, { command }), language))}\n`)
  const { client, fix } = systemTemplates[system]
  const run = ['run', join(folder, 'experiment.json'), '--system', adapter]
  if (client !== null && !isInstalledFor(adapter, client))
    say('source.installClientHint', `npm install ${client}`)
  say('source.runSystemHint', shellCommand(run))
  say('source.fixSystemHint', shellCommand([...run, '--set', `config.${fix}`]))
  return exitCodes.ok
}
