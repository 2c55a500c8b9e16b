import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runsMaxUnconfirmed } from '../../../src/cli/campaigns/campaign-command.ts'
import { commandsOf } from '../../../src/cli/command-help.ts'
import { nemeses } from '../../../src/core/model/external/maelstrom-settings.ts'
import { eventsAheadMax } from '../../../src/contract/run.ts'
import { createProgram, faultline } from '../../bundle.ts'
import { messagesOf } from '../../catalogue.ts'

async function allCommands(...parameters: string[]): Promise<ReturnType<typeof commandsOf>> {
  const terminal = { out: () => undefined, err: () => undefined, isInteractive: false }
  return commandsOf(await createProgram(parameters, { terminal, signal: undefined, end: () => undefined }))
}

test("every command's help has an example, and every command is listed in a help group", async () => {
  for (const [name] of await allCommands())
    expect((await faultline(...name.split(' '), '--help')).out).toContain(`Examples:\n  $ faultline ${name}`)
  expect((await faultline('--help')).out).not.toContain('\nCommands:')
})

test('the overview begins with the commands of the main path, and has one style of summary', async () => {
  const { out } = await faultline('--help')
  const rows = [...out.matchAll(/^ {2}([a-z][\w-]*) +(.*)/gm)]
  expect(rows.slice(0, 7).map(([, name]) => name)).toEqual(
    'serve presets run runs compare campaign report'.split(' '),
  )
  const help = messagesOf('en', 'help')
  for (const [, command] of await allCommands()) expect(help[command.summary()]).toMatch(/^[A-Z].*[^.]$/)
})

test('every --out has the short form -o', async () => {
  const options = (await allCommands()).flatMap(([, command]) => command.options)
  expect(new Set(options.filter(({ long }) => long === '--out').map(({ short }) => short))).toEqual(
    new Set(['-o']),
  )
})

test('every command, option and argument is described by a key of the catalogue', async () => {
  const help = messagesOf('en', 'help')
  const undescribed = (await allCommands()).flatMap(([name, command]) =>
    [
      command.description(),
      command.summary(),
      ...[...command.options, ...command.registeredArguments].map(({ description }) => description),
    ]
      .filter((key) => !(key in help))
      .map((key) => `${name}: ${key}`),
  )
  expect(undescribed).toEqual([])
})

test.each(['en', 'zh'])('no help shows a key in place of its message (%s)', async (language) => {
  for (const [name] of [[''], ...(await allCommands())]) {
    const { out } = await faultline(...name.split(' ').filter(Boolean), '--help', '--language', language)
    expect(out).toContain(language === 'en' ? 'Usage:' : '用法：')
    expect(out).not.toMatch(/\bhelp\.\w/)
  }
})

test('the limits and names in the help are those of the code', () => {
  const help = messagesOf('en', 'help')
  expect(help['help.explore.steps']).toMatch(new RegExp(`at most ${eventsAheadMax}$`))
  expect(help['help.campaign.yes']).toContain(` ${runsMaxUnconfirmed} `)
  expect(help['help.maelstromTest.nemesis']).toContain(nemeses.join(', '))
})

test('the errors of the parser are translated', async () => {
  expect((await faultline('run', 'x', '--sed', '1', '--language=zh_CN')).err).toMatch(
    /^faultline: 未知的选项 '--sed'\n（是否想输入 .*--seed/,
  )
})

test('docs/cli.md names only options that exist', async () => {
  const flags = (await allCommands()).flatMap(([, { options }]) => options.map(({ long }) => long))
  const named = readFileSync('docs/cli.md', 'utf8').match(/(?<=[` ])--[a-z][\w-]*/g)!
  expect(named.filter((flag) => !['--help', '--data', ...flags].includes(flag))).toEqual([])
})
