/**
 * Parses the scripts of Vue's files for ESLint, with types from one program for all of them. The project service reads a
 * script only when its turn comes, so it builds a new program and a new type checker for every file.
 */
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { parse } from '@vue/compiler-sfc'
import ts from 'typescript'
import { parser } from 'typescript-eslint'

interface Parser {
  parseForESLint(code: string, options: object): unknown
}

interface ParserOptions {
  readonly filePath: string
  /** vue-eslint-parser removes it for the expressions of a template, which have no types. */
  readonly projectService?: unknown
}

const vueFiles = { extension: '.vue', isMixedContent: true, scriptKind: ts.ScriptKind.Deferred }

export function vueScriptParser(tsconfig: string): Parser {
  const project = new Project(tsconfig)
  return {
    parseForESLint(code, options) {
      const { projectService, ...others } = options as ParserOptions
      const programs = projectService ? [project.programWith(others.filePath, code)] : undefined
      return (parser as Parser).parseForESLint(code, { ...others, programs })
    },
  }
}

class Project {
  readonly #tsconfig: string
  readonly #sourceFiles = new Map<string, ts.SourceFile>()
  #program: ts.Program | undefined

  constructor(tsconfig: string) {
    this.#tsconfig = tsconfig
  }

  /** The code differs from the saved script after a fix, in an editor, and where the parser adds a component's generics. */
  programWith(path: string, code: string): ts.Program {
    if (this.#program?.getSourceFile(path)?.text === code) return this.#program
    const { fileNames, options } = readConfig(this.#tsconfig)
    const host = ts.createCompilerHost(options)
    host.getSourceFile = (name, settings) =>
      this.#sourceFile(name, resolve(name) === resolve(path) ? code : savedCode(name), settings)
    this.#program = ts.createProgram(
      fileNames,
      { ...options, allowNonTsExtensions: true },
      host,
      this.#program,
    )
    return this.#program
  }

  #sourceFile(
    name: string,
    text: string,
    settings: ts.ScriptTarget | ts.CreateSourceFileOptions,
  ): ts.SourceFile {
    if (this.#sourceFiles.get(name)?.text !== text)
      this.#sourceFiles.set(name, ts.createSourceFile(name, text, settings, true))
    return this.#sourceFiles.get(name)!
  }
}

function readConfig(path: string): ts.ParsedCommandLine {
  const source = ts.readJsonConfigFile(path, (name) => readFileSync(name, 'utf8'))
  return ts.parseJsonSourceFileConfigFileContent(source, ts.sys, dirname(path), {}, path, [], [vueFiles])
}

function savedCode(path: string): string {
  const text = readFileSync(path, 'utf8')
  if (!path.endsWith('.vue')) return text
  return parse(text, { sourceMap: false }).descriptor.scriptSetup?.content ?? ''
}
