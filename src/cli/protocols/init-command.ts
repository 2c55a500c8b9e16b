/**
 * `faultline init`: writes a starter protocol or a system's template, and the files that an editor needs to type-check
 * it in a folder without node_modules.
 */
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join, resolve } from 'node:path'
import { writeAtomically } from '#platform/files.ts'
import { UserError } from '../../contract/user-error.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import { resourcesFolder } from '../../platform/node/shipped.ts'
import { exitCodes } from '../exit-code.ts'
import { reportSaved, warn } from '../output/notice.ts'
import { shellCommand } from '../output/shell-command.ts'
import type { Terminal } from '../output/terminal.ts'
import { escapeLine } from '../output/visible-text.ts'

export interface InitCommand {
  readonly file: string
  readonly example?: string | undefined
  readonly language: Language
}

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

const compilerOptions = {
  strict: true,
  noEmit: true,
  target: 'ES2023',
  lib: ['ES2023', 'WebWorker'],
  module: 'preserve',
  allowImportingTsExtensions: true,
  types: [],
}

export function initCommand({ file: named, example, language }: InitCommand, terminal: Terminal): number {
  const stem = /[\\/]$/.test(named) ? `${named}protocol` : named
  const file = /\.[cm]?ts$/i.test(stem) ? stem : `${stem}.ts`
  const folder = dirname(file)
  if (/\.([cm]?js|d\.ts)$/i.test(named))
    throw new UserError(problemAt(named, textFor('source.starterNeedsTsExtension')))
  if (exists(file)) throw new UserError(problemAt(file, textFor('source.wouldOverwrite')))
  const write = (path: string, text: string): void => writeNew(path, text, terminal, language)
  withDiskErrors(folder, () => mkdirSync(folder, { recursive: true }))
  write(
    file,
    example === undefined
      ? readTemplate('starter.ts').replace("name: 'starter'", `name: '${protocolNameOf(file)}'`)
      : readTemplate(`${example}.ts`),
  )
  if (!isInstalledFor(file, 'faultline')) {
    write(join(folder, 'faultline.d.ts'), ambientDeclarations())
    write(join(folder, 'tsconfig.json'), `${JSON.stringify({ compilerOptions }, null, 2)}\n`)
  }
  terminal.out(
    `${escapeLine(formatText(textFor('source.testHint', { command: shellCommand(['test', file]) }), language))}\n`,
  )
  return exitCodes.ok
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

function exists(path: string): boolean {
  return withDiskErrors(path, () => lstatSync(path, { throwIfNoEntry: false }) !== undefined)
}

function writeNew(path: string, text: string, terminal: Terminal, language: Language): void {
  if (exists(path)) return warn(terminal, textFor('source.existingFileKept', { path }), language)
  writeAtomically(path, text)
  reportSaved(terminal, path, language)
}

function readTemplate(name: string): string {
  return readFileSync(join(resourcesFolder, 'protocols', name), 'utf8')
}

function protocolNameOf(file: string): string {
  const words = basename(file)
    .replace(/\.\w+$/, '')
    .toLowerCase()
    .slice(0, 40)
    .match(/[a-z0-9]+/g)
  return words?.join('-') ?? 'protocol'
}

/**
 * Whether a package is installed for this file. If `faultline` is, ambient declarations would hide the package's own.
 */
function isInstalledFor(file: string, name: string): boolean {
  const folders = createRequire(resolve(file)).resolve.paths(name) ?? []
  return folders.some((folder) => basename(folder) === 'node_modules' && existsSync(join(folder, name)))
}

/**
 * Wraps the API's declarations in an ambient module, which works with any existing tsconfig.json because it needs no
 * `paths`.
 */
function ambientDeclarations(): string {
  const body = readTemplate('faultline.d.ts').replace(/^(?=.)/gm, '  ')
  return `// Written by \`faultline init\`, for editors. Delete it if you install the package.\ndeclare module 'faultline' {\n${body}}\n`
}
