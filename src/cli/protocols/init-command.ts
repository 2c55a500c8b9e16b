/**
 * `faultline init`: writes a starter protocol, and the files that an editor needs to type-check it
 * in a folder without node_modules.
 */
import { existsSync, lstatSync, mkdirSync, readFileSync } from 'node:fs'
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

export function exists(path: string): boolean {
  return withDiskErrors(path, () => lstatSync(path, { throwIfNoEntry: false }) !== undefined)
}

export function writeNew(path: string, text: string, terminal: Terminal, language: Language): void {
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
export function isInstalledFor(file: string, name: string): boolean {
  const folders = createRequire(resolve(file)).resolve.paths(name) ?? []
  return folders.some((folder) => basename(folder) === 'node_modules' && existsSync(join(folder, name)))
}

/**
 * Wraps the API's declarations in an ambient module, which works with any existing tsconfig.json because it needs no
 * `paths`.
 */
export function ambientDeclarations(): string {
  const body = readTemplate('faultline.d.ts').replace(/^(?=.)/gm, '  ')
  return `// Written by \`faultline init\`, for editors. Delete it if you install the package.\ndeclare module 'faultline' {\n${body}}\n`
}
