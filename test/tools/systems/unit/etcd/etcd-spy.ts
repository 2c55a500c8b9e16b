import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import { runCommandLine } from '../../../../bundle.ts'
import { scratchFolder } from '../../../../unit/host/scratch-folder.ts'

export interface EtcdSpy {
  /** A path at which to save a run. */
  readonly out: string
  /** The process id and the arguments of each start. */
  starts(): { readonly pid: number; readonly args: string }[]
  /** Asserts that no started process is alive and that the temporary folder is empty. */
  expectNothingLeft(): void
}

export function setEnvironment(name: string, value: string): void {
  vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
}

/** Puts a shell script first on PATH as `etcd`, and gives the test a temporary folder of its own. */
export function installEtcdSpy(script: string): EtcdSpy {
  const folder = scratchFolder()
  const log = join(folder, 'starts')
  const temporary = join(folder, 'tmp')
  mkdirSync(temporary)
  const path = process.env.PATH
  writeFileSync(join(folder, 'etcd'), `#!/bin/sh\necho "$$ $*" >> '${log}'\nPATH='${path}'\n${script}\n`, {
    mode: 0o755,
  })
  setEnvironment('PATH', `${folder}${delimiter}${path}`)
  setEnvironment('TMPDIR', temporary)
  const starts: EtcdSpy['starts'] = () =>
    (existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : []).map((args) => ({
      pid: parseInt(args),
      args,
    }))
  return {
    out: join(folder, 'run.faultline'),
    starts,
    expectNothingLeft() {
      for (const { pid } of starts()) expect(() => process.kill(pid, 0)).toThrow('ESRCH')
      expect(readdirSync(temporary)).toEqual([])
    },
  }
}

/** Runs a command, and presses Ctrl+C as soon as `when` resolves. */
export async function runAndInterrupt(
  args: readonly string[],
  when: Promise<unknown>,
): Promise<{ code: number; err: string }> {
  const stop = new AbortController()
  let err = ''
  const terminal = { out: () => {}, tell: (text: string) => void (err += text), isInteractive: false }
  const [code] = await Promise.all([
    runCommandLine(args, terminal, stop.signal),
    when.finally(() => stop.abort()),
  ])
  return { code, err }
}
