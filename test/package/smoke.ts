/**
 * Smoke-tests a packaged program: `node smoke.ts PROGRAM [SWITCHES]` exits 0 if all checks pass. It drives the page
 * over Chromium's debugging port, because the package's fuses disable Node's inspector, which Playwright's launcher
 * needs.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from '@playwright/test'
import type { About, FileContent } from '../../src/contract/api.ts'
import type { AppBridge } from '../../src/contract/bridge.ts'
import type { RunSummary } from '../../src/contract/run.ts'
import type { SessionFrame, SessionState } from '../../src/contract/session.ts'

const [programArgument = '', ...switches] = process.argv.slice(2)
const program = resolve(programArgument)
const waitOptions = { timeout: 60_000 }
const folder = mkdtempSync(join(tmpdir(), 'faultline-smoke-'))

/** Runs in the page: starts the first preset, waits for its end and exports its report. */
async function runFirstPreset() {
  const { lab } = window as never as { lab: AppBridge }
  const callApi = async (channel: string, ...parameters: string[]): Promise<never> => {
    const { value } = JSON.parse(await lab.request(channel, JSON.stringify(parameters))) as { value: never }
    return value
  }
  const ended = new Promise<SessionState>((end) =>
    lab.listen('session', (frame) => {
      const { state } = JSON.parse(frame) as SessionFrame
      if (state.phase === 'done' || state.phase === 'failed') end(state)
    }),
  )
  document.querySelector<HTMLElement>('main .primary:enabled')!.click()
  const { phase, problem } = await ended
  const [{ id, answer }]: [RunSummary] = await callApi('runs.list')
  const { content }: FileContent = await callApi('runs.pdf', id, 'en')
  const { shell }: About = await callApi('about.get')
  return { shell, phase, problem, answer, report: atob(content.slice(0, 8)).slice(0, 4) }
}

/** Runs in the page: types into the notes of the finished run, and leaves the focus there. False until they are shown. */
function typeNotes(text: string): boolean {
  const buttons = [...document.querySelectorAll('button')]
  buttons.find(({ textContent }) => textContent.trim() === 'Add a note')?.click()
  const field = document.querySelector<HTMLElement>('.notes textarea[rows="8"]')
  field?.focus()
  return field !== null && document.execCommand('insertText', false, text)
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  server.close()
  return port
}

/** Connects to the app's page, and returns a function that evaluates an expression in it. */
async function pageOn(port: number): Promise<(expression: string) => Promise<unknown>> {
  let address = ''
  await expect(async () => {
    const targets = (await (await fetch(`http://127.0.0.1:${port}/json/list`)).json()) as {
      type: string
      webSocketDebuggerUrl: string
    }[]
    address = targets.find(({ type }) => type === 'page')!.webSocketDebuggerUrl
  }).toPass(waitOptions)
  const socket = new WebSocket(address)
  await once(socket, 'open')
  let count = 0
  return async (expression) => {
    const id = ++count
    const params = { expression, awaitPromise: true, returnByValue: true }
    socket.send(JSON.stringify({ id, method: 'Runtime.evaluate', params }))
    for (;;) {
      const [{ data }] = (await once(socket, 'message')) as [MessageEvent<string>]
      const answer = JSON.parse(data) as { id: number; result: { result: { value: unknown } } }
      if (answer.id === id) return answer.result.result.value
    }
  }
}

/** Electron answers this command with `app.quit()`, as it does the Quit entry of the menu. */
async function quit(port: number): Promise<void> {
  const response = await fetch(`http://127.0.0.1:${port}/json/version`)
  const socket = new WebSocket(
    ((await response.json()) as { webSocketDebuggerUrl: string }).webSocketDebuggerUrl,
  )
  await once(socket, 'open')
  socket.send(JSON.stringify({ id: 1, method: 'Browser.close' }))
}

async function exitCodeOf(
  parameters: readonly string[],
  input = '',
  variables = envWithoutDisplay,
  isOutputClosed = false,
): Promise<number | null> {
  const started = spawn(program, parameters, {
    cwd: folder,
    env: variables,
    stdio: ['pipe', isOutputClosed ? 'pipe' : 'inherit', 'inherit'],
    timeout: 2 * waitOptions.timeout,
  })
  started.stdout?.destroy()
  started.stdin!.on('error', () => undefined).end(input)
  const [code] = (await once(started, 'exit')) as [number | null]
  return code
}

/**
 * Checks what the stand-in can only imitate: relative paths, `--`, standard input, a closed pipe, exiting while a thread
 * runs, and compiling WebAssembly before `ready`.
 */
async function checkCommandLine(): Promise<void> {
  const run = (line: string, input = '') => exitCodeOf([...switches, '--', ...line.split(' ')], input)
  const isPortable = program.endsWith('-portable.exe')
  const base = isPortable ? dirname(program) : folder
  const [saved, history, model] = ['smoke.faultline', 'smoke.jsonl', 'smoke.js'].map((name) =>
    join(base, name),
  )
  const read = ['invoke', 'ok']
    .map((type) => `{"process":0,"type":"${type}","f":"read","value":1}\n`)
    .join('')
  try {
    expect(await run('run leader-dies --driver simulated --out smoke.faultline'), 'exit code of run').toBe(0)
    expect(existsSync(saved!), 'a file under a relative path outlives the program').toBe(true)
    expect(await run('run faultline://open --help'), 'exit code with an argument after a URL').toBe(0)
    writeFileSync(history!, read)
    writeFileSync(model!, `export default { name: 'refuses-all', init: 0, step: () => undefined }`)
    expect(await run('check smoke.jsonl --model smoke.js'), "exit code with a user's model").toBe(2)
    const check = [...switches, ...'check smoke.jsonl --model smoke.js'.split(' ')]
    expect(await exitCodeOf(check, '', envWithoutDisplay, true), 'exit code after a closed pipe').toBe(2)
    const protocol = fileURLToPath(new URL('../../resources/protocols/starter.ts', import.meta.url))
    const simulate = [...switches, 'run', protocol, '--driver', 'simulated']
    expect(await exitCodeOf(simulate), "exit code with a user's protocol").toBe(0)
    // The portable launcher is not known to pass the standard streams on.
    if (!isPortable) expect(await run('check - --model smoke.js', read), 'exit code of check -').toBe(2)
  } finally {
    for (const path of [saved, history, model]) rmSync(path!, { force: true })
  }
}

/** With no Node.js on PATH, the app itself must run the sample, whose bug is then found. */
async function checkOwnRuntime(): Promise<void> {
  const sample = fileURLToPath(new URL('../../resources/maelstrom/js/echo.mjs', import.meta.url))
  const test =
    '-- maelstrom test --no-store -w echo --node-count 1 --time-limit 2 --rate 100 --seed 4 --bin'.split(' ')
  const [key = 'PATH', path = ''] = Object.entries(env).find(([name]) => name.toUpperCase() === 'PATH') ?? []
  const hasNode = (entry: string): boolean =>
    ['node', 'node.exe'].some((name) => existsSync(join(entry, name)))
  const variables = {
    ...envWithoutDisplay,
    [key]: path
      .split(delimiter)
      .filter((entry) => !hasNode(entry))
      .join(delimiter),
  }
  const code = await exitCodeOf([...switches, ...test, sample, '--', '--bug'], '', variables)
  expect(code, 'exit code for a sample without Node.js').toBe(2)
}

/** Electron does not test the memory limits of worker threads, so exceed one: the verdict must be unknown, not a crash. */
async function checkOversizedHistory(): Promise<void> {
  const path = join(folder, 'oversized.jsonl')
  const write = (i: number): string =>
    ['invoke', 'ok'].map((type) => `{"process":${i},"type":"${type}","f":"write","value":[${i}]}\n`).join('')
  writeFileSync(path, Array.from({ length: 600_000 }, (_, i) => write(i)).join(''))
  expect(await exitCodeOf([...switches, 'check', path, '--memory', '64']), 'exit code for unknown').toBe(3)
}

const port = await freePort()
const args = [`--remote-debugging-port=${port}`, `--user-data-dir=${join(folder, 'profile')}`, ...switches]
const env = { ...process.env, FAULTLINE_DATA: join(folder, 'data'), ELECTRON_ENABLE_LOGGING: '1' }
/** A command needs no display. On Linux, one that starts Chromium by mistake fails without it. */
const envWithoutDisplay: NodeJS.ProcessEnv = { ...env, DISPLAY: undefined, WAYLAND_DISPLAY: undefined }
const child = spawn(program, args, { env, stdio: 'inherit' })
const exited = once(child, 'exit')
try {
  const evaluate = await pageOn(port)
  await expect
    .poll(() => evaluate('document.querySelector("main .primary:enabled") !== null'), waitOptions)
    .toBe(true)
  // The run below loads workers from disk, so it fails if a second start deletes the files of the first.
  expect(await exitCodeOf(args.slice(1), '', env), 'exit code of a second start').toBe(0)
  expect(await evaluate(`(${runFirstPreset.toString()})()`)).toEqual({
    shell: 'window',
    phase: 'done',
    problem: null,
    answer: 'ok',
    report: '%PDF',
  })
  const notes = 'typed just before Quit'
  await expect.poll(() => evaluate(`(${typeNotes.toString()})('${notes}')`), waitOptions).toBe(true)
  await quit(port)
  const [code] = (await exited) as [number | null]
  expect(code, 'exit code after Quit').toBe(0)
  const runs = join(env.FAULTLINE_DATA, 'runs')
  expect(readFileSync(join(runs, readdirSync(runs)[0]!)).includes(notes), 'the notes are kept').toBe(true)
  await checkOversizedHistory()
  await checkCommandLine()
  await checkOwnRuntime()
  console.log(`${program} holds`)
} finally {
  child.kill()
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
}
