/** Tests the installed `npm pack` tarball: its contents, its library, and every command in the documentation. */
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  copyFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { zipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { appVersion, rootFolder } from '../../src/platform/node/shipped.ts'
import { callApi } from '../bench/lab-process.ts'
import { isSoak } from '../soak.ts'
import { linkOffences } from '../tidy/document-rule.ts'
import { failuresIn, helpExamples, pages, parseFailuresIn, submission } from './documented-commands.ts'
import { stepsOf } from './documented-steps.ts'
import { installTarball, type Installation, type User } from './installed-tarball.ts'

let installation: Installation
let user: User

const shell = (line: string): Promise<string> => user.shell(line)
const save = (name: string, content: string | Uint8Array): void =>
  writeFileSync(join(user.home, name), content)
const codeBlock = (lines: readonly string[], language = 'sh'): string =>
  ['```' + language, ...lines, '```\n'].join('\n')

/** The long tier runs the pages of the main path, and only parses the commands of the others. The soak run runs all. */
const mainPages = /^README|\/(campaigns|cli|comparing|grading|labs|metrics|reports|verdicts)\.md$/
const runPages = pages.filter(({ name }) => isSoak || mainPages.test(name))

// Running more documentation pages at once would starve the live clusters that their commands start.
vi.setConfig({ maxConcurrency: 2 })

describe.skipIf(process.platform === 'win32')('The installed tarball', () => {
  beforeAll(async () => {
    installation = await installTarball()
    user = installation.newUser()
    save('我的 实验.json', JSON.stringify({ name: 'Short', protocol: 'raft', nodes: 3, durationSeconds: 3 }))
  })
  afterAll(() => installation?.remove())

  describe.concurrent('runs the documented commands', () => {
    test('of --help', async () => {
      const examples = await helpExamples(installation)
      expect(examples.length).toBeGreaterThan(25)
      expect(examples).not.toContainEqual([])
      // The pages run the same commands, so these are only parsed here. help-examples.long.test.ts runs them.
      expect(await parseFailuresIn([codeBlock(examples.flat())], installation)).toEqual([])
    })

    test.each(runPages)('of $name', async ({ versions }) => {
      // As one text, so that the real output can be pasted from the failure.
      expect((await failuresIn(versions, installation)).join('\n\n')).toBe('')
    })

    test.each(pages.filter((page) => !runPages.includes(page)))(
      'of $name, only as far as the parser',
      async ({ versions }) => {
        expect(await parseFailuresIn(versions, installation)).toEqual([])
      },
    )

    test('and finds a wrong exit code, an unknown flag and an unmarked pipe', async () => {
      const lines = [
        'faultline models  # exits with 2',
        'faultline serve --prot 1  # runs until stopped',
        'faultline models | head',
        'faultline serve --port 1  # runs until stopped',
      ]
      const failures = await failuresIn([codeBlock(lines)], installation)
      expect(failures.map((failure) => failure.split('\n')[0])).toEqual(lines.slice(0, 3))
      expect(await parseFailuresIn([codeBlock(lines)], installation)).toEqual([
        expect.stringContaining('--prot'),
      ])
    })

    test('and finds output that is stale or escapes the comparison, also in a translation', async () => {
      const page = [
        codeBlock(['before any command'], 'text'),
        codeBlock(['a log format'], 'text not-output'),
        codeBlock(['faultline --version']),
        codeBlock([appVersion()], 'text'),
        codeBlock([appVersion().replace(/^[\d.]+/, '9.9')], 'text varies 9.9'),
        codeBlock(['0.0.1'], 'text'),
        codeBlock(['0.0.2'], ''),
        codeBlock(['0.0.3'], 'text not-run'),
        codeBlock(['…'], 'text'),
        codeBlock(['faultline serve  # runs until stopped']),
        codeBlock(['marked'], 'text not-run'),
        codeBlock(['unmarked'], 'text'),
      ]
      const translation = [codeBlock(['faultline --version']), codeBlock(['0.0.4'], 'text')]
      const failures = await failuresIn([page.join(''), translation.join('')], installation)
      expect(failures.map((failure) => failure.split('\n')[0])).toEqual([
        'before any command',
        '0.0.1',
        '0.0.2',
        '0.0.3',
        '…',
        'unmarked',
        '0.0.4',
      ])
      expect(failures[1]).toContain(`\n${appVersion()}\n`)
    })
  })

  test.runIf(isSoak)('grades a zip archive', async () => {
    save('class.zip', zipSync({ 'student-1/lab.handin': submission }))
    expect(JSON.parse(await shell('faultline labs grade class.zip --json'))).toMatchObject({
      grades: [{ student: 'Student A', points: 6 }],
    })
  })

  test('is under 25 MB, without sources, tests or tools, and adds one command', async () => {
    const { tarball, folder } = installation
    expect(tarball.size).toBeLessThan(25_000_000)
    expect(
      tarball.files.filter(
        ({ path }) =>
          /^(src|test)\/|\.(ts|vue|map)$/.test(path) &&
          !/^resources\/(protocols|systems|labs|lab-revisions)\//.test(path),
      ),
    ).toEqual([])
    const packages = readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))
    expect(packages.sort()).toEqual(['faultline'])
    expect(readdirSync(join(folder, 'node_modules/.bin'))).toEqual(['faultline'])
    expect(await shell('faultline --version')).toBe(`${appVersion()}\n`)
  })

  test('carries each picture once', () => {
    const pictures = installation.tarball.files.filter(({ path }) => /\.(png|gif)$/.test(path))
    const contents = pictures.map(({ path }) =>
      readFileSync(join(installation.packageFolder, path), 'base64'),
    )
    expect(pictures).not.toHaveLength(0)
    expect(new Set(contents).size).toBe(pictures.length)
  })

  test('has every file and heading that its documents link to', () => {
    const paths = installation.tarball.files.map(({ path }) => path)
    const documents = paths
      .filter((path) => /^(docs\/.*|[^/]*)\.md$/.test(path))
      .map((path) => ({ path, text: readFileSync(join(installation.packageFolder, path), 'utf8') }))
    const exists = (path: string): boolean => existsSync(join(installation.packageFolder, path))
    expect(documents.map(({ path }) => path)).toContain('README.md')
    expect(linkOffences(documents, { exists, scripts: [], top: [] })).toEqual([])
  })

  test.runIf(isSoak)('installs without a network or administrator rights, as the manual says', async () => {
    const { folder, tarball } = installation
    const offline = installation.newUser()
    // The ordinary user may be unable to read root's Node.js and npm.
    const npm = realpathSync(execFileSync('sh', ['-c', 'command -v npm'], { encoding: 'utf8' }).trim())
    cpSync(join(npm, '../..'), join(offline.home, 'npm'), { recursive: true })
    copyFileSync(process.execPath, join(offline.home, 'node'))
    const output = await offline.shell(`set -e; PATH="$HOME:$HOME/.local/bin:/usr/bin:/bin"
      node npm/bin/npm-cli.js install --global --prefix ~/.local --offline '${join(folder, tarball.filename)}'
      faultline run leader-dies --driver simulated --duration 1s --out saved.faultline`)
    expect(readdirSync(offline.home), output).toContain('saved.faultline')
  })

  test('has the third-party notices, the schemas and the reference', () => {
    expect(installation.tarball.files.map(({ path }) => path)).toEqual(
      expect.arrayContaining([
        'out/main/licenses.md',
        'out/renderer/licenses.md',
        'out/renderer/fonts-licence.txt',
        'resources/schemas/experiment.schema.json',
        'resources/schemas/lab.schema.json',
        'docs/reference/faults.md',
        'docs/zh-CN/reference/faults.md',
      ]),
    )
  })

  test('runs a live experiment and reports on it', async () => {
    // On a busy machine the verdict may be unknown.
    await shell(`faultline run '我的 实验.json' --driver live --out '运行 1.faultline' || [ $? = 3 ]`)
    const report = await shell(`faultline report '运行 1.faultline' --format md`)
    expect(report).toContain('\nfaultline run experiment.json --driver live')
    expect(report.replaceAll('\\', '')).toContain(appVersion())
  })

  test('runs a campaign, and the command that the campaign prints', async () => {
    const { cells } = JSON.parse(await shell(`faultline campaign '我的 实验.json' --seeds 7..8 --json`)) as {
      cells: [{ open: string }]
    }
    expect(JSON.parse(await shell(`${cells[0].open} --json`))).toMatchObject({ seed: 7 })
  })

  test.runIf(isSoak)('tests a protocol in a folder of its own, natively and in the sandbox', async () => {
    await shell('faultline init 寄存器.ts --example abd')
    expect(await shell('faultline test 寄存器.ts --seeds 3')).toContain('passed 3')
    await expect(
      shell('faultline test 寄存器.ts --mutant no-persist --sandbox --json'),
    ).rejects.toMatchObject({ code: 2 })
  })

  describe('as a library', () => {
    const suite = readFileSync(join(import.meta.dirname, 'library-suite.txt'), 'utf8')
    /** Runs a tool of this checkout as the current user, because the unprivileged user may be unable to read it. */
    const tool = (script: string, ...args: string[]) =>
      promisify(execFile)(process.execPath, [join(rootFolder, 'node_modules', script), ...args], {
        cwd: user.home,
        env: { PATH: process.env.PATH },
      })

    test('works under node:test', async () => {
      save('library.test.mjs', `import { test } from 'node:test'\n${suite}`)
      expect(await shell('node --test --test-reporter=tap library.test.mjs')).toMatch(/# pass 6\n# fail 0/)
    })

    test('runs the examples of the manual', async () => {
      const { home } = installation.newUser()
      const files = pages
        .flatMap(({ versions }) => stepsOf(versions[0]!))
        .filter((step) => step.kind === 'file')
      writeFileSync(join(home, 'package.json'), '{ "type": "module" }')
      for (const { name, text } of files) if (name.endsWith('.ts')) writeFileSync(join(home, name), text)
      // The Node.js that started npm may be too old for TypeScript.
      const { stdout } = await promisify(execFile)(process.execPath, ['--test', '--test-reporter=tap'], {
        cwd: home,
        env: {},
      })
      expect(stdout).toMatch(/# pass 3\n# fail 0/)
    })

    test.runIf(isSoak)('works under Vitest', async () => {
      save('library.spec.mjs', suite)
      expect(
        (
          await tool(
            'vitest/vitest.mjs',
            'run',
            '--globals',
            '--root',
            '.',
            '--testTimeout=0',
            'library.spec',
          )
        ).stdout,
      ).toMatch(/6 passed/)
    })

    test('has declarations that accept the examples and reject an unknown message type', async () => {
      await shell('faultline init typed.ts --example raft')
      save(
        'wrong.ts',
        readFileSync(join(user.home, 'typed.ts'), 'utf8').replace(
          "{ type: 'Vote', term }",
          "{ type: 'Veto', term }",
        ),
      )
      const flags = '--noEmit --strict --skipDefaultLibCheck --module nodenext --target es2023'.split(' ')
      const { stdout } = await tool('typescript/bin/tsc', ...flags, 'typed.ts', 'wrong.ts').catch(
        (error: { stdout: string }) => error,
      )
      // An error begins with its file, and its further lines are indented.
      expect(new Set(stdout.match(/^[^\s(]+/gm)), stdout).toEqual(new Set(['wrong.ts']))
      expect(stdout).toContain('Veto')
    })
  })

  test.each(['SIGTERM', 'SIGKILL'] as const)('serves the app until %s', async (signal) => {
    const server = spawn('faultline', ['serve', '--data', '数据 1'], {
      ...user.options,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    onTestFinished(() => void server.kill())
    // The pipe closes only when the launcher's child has ended too.
    const closed = once(server, 'close')
    const [line] = await Promise.race([once(server.stdout, 'data'), closed])
    const address = new URL(String(line).replace('Faultline is at ', ''))
    expect(await (await fetch(address)).text()).toContain('<script type="module"')
    const picture = await fetch(new URL('/pictures/zh-CN/cluster.png', address))
    expect(Buffer.from(await picture.arrayBuffer())).toEqual(
      readFileSync('resources/pictures/zh-CN/cluster.png'),
    )
    expect(await callApi(address, 'runs.list', [])).toEqual([])
    expect(readdirSync(join(user.home, '数据 1'))).toContain('runs')
    server.kill(signal)
    expect(await closed).toEqual(signal === 'SIGTERM' ? [0, null] : [null, signal])
  })
})
