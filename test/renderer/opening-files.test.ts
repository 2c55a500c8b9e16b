import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { kindOf } from '../../src/renderer/app/files/file-kind.ts'
import { useFileOpener } from '../../src/renderer/app/files/file-opener.ts'
import { useMenuCommands } from '../../src/renderer/app/desktop/use-menu-commands.ts'
import { menuTemplate, type MenuActions } from '../../src/main/menu.ts'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import { useUserCode } from '../../src/renderer/stores/run/user-code.ts'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from './fake-app.ts'
import { inSetup, installApp } from './mounted.ts'
import { experiment } from './samples.ts'

const database = (id: string): string => `${'SQLite format 3'.padEnd(68, '\0')}${id}`.padEnd(100, '\0')
const open = (name: string, content: string) => useFileOpener().open([new File([content], name)])

test.each(
  [
    ['damaged.FAULTLINE', '', 'run'],
    ['renamed.db', database('FLTL'), 'run'],
    ['renamed', database('FLTC'), 'comparison'],
    ['n1.db', database('\0\0\0\0'), null],
    ['commented.jsonc', '\uFEFF// mine\n{"faults":[{"kind":"crash"}],"protocol":"raft",}', 'experiment'],
    ['no-comma.json', '{"name":"a" "protocol":"raft"', 'experiment'],
    ['utf-16.txt', Buffer.from('\uFEFF{"protocol":"raft"}', 'utf16le'), 'experiment'],
    ['lab.json', '{"protocol":"raft","steps":[]}', 'lab'],
    ['renamed.json', '{"kind":"faultline-hand-in","lab":{"kind":1},"steps":[', 'submission'],
    ['class.zip', 'PK', 'submission'],
    ['backup.json', '{"kind":"faultline-progress"}', 'progress'],
    ['lines.json', '{"protocol":"http","op":{"f":"get"}}\r\n{"protocol":"http"}', 'history'],
    ['array.json', '[{"protocol":"http"}]', 'history'],
    ['nested.json', '{"meta":{"protocol":"raft"},"history":[]}', 'history'],
    ['deep.json', '['.repeat(50_000), 'history'],
    ['a.edn', '{:type :invoke, :f :read}', 'history'],
    ['a.edn.gz', Buffer.from([0x1f, 0x8b, 8, 0]), 'history'],
    ['a.png', Buffer.from('\x89PNG\r\n\x1a\n\0\0\0\rIHDR', 'latin1'), null],
    ['a.svg', '<svg></svg>', null],
  ].map(([name, content, kind]) => ({ name: name as string, content: content!, kind })),
)('$name is recognised as $kind', async ({ name, content, kind }) => {
  expect(await kindOf(new File([content], name))).toBe(kind)
})

test('an invalid experiment is refused by name, and changes neither the draft nor the screen', async () => {
  installApp(fakeApp({ 'experiments.parse': () => Promise.reject(new Error('nodes: expected 1 to 9')) }))
  useDraft().load(experiment({ name: 'mine' }))
  await open('a.json', '{"protocol":"raft"}')
  expect(useNotices().notices).toMatchObject([{ text: 'a.json: nodes: expected 1 to 9' }])
  expect([useDraft().experiment.name, useNavigation().route.view]).toEqual(['mine', 'start'])
})

test('an experiment that needs the adapter reaches the host only when the user agrees', async () => {
  const parse = vi.fn(async () => experiment({ name: 'theirs' }))
  installApp(fakeApp({ 'experiments.parse': parse }))
  await open('a.json', '{"name":"theirs","protocol":"system"}')
  expect(parse).not.toHaveBeenCalled()
  useNotices().notices[0]!.actions[0]!.run()
  await flushPromises()
  expect(useDraft().experiment.name).toBe('theirs')
})

test('a source file is shown without being run, and the stored code is kept', async () => {
  const draft = { file: 'old.ts', source: 'old', loaded: null, watched: null, earlier: [] }
  const app = installApp(fakeApp({ 'code.getDraft': async () => ({ draft, problem: null }) }))
  await open('new.ts', 'new')
  expect(useUserCode().draft).toMatchObject({ source: 'new', earlier: [{ source: 'old' }] })
  expect(app.calls.map(({ channel }) => channel)).not.toContain('code.read')
})

test('every command of the desktop menu is one of the palette', () => {
  installApp()
  const ids: string[] = []
  const noop = () => undefined
  const tell: MenuActions['tell'] = (event) => {
    if (event.kind === 'command') ids.push(event.id)
  }
  const actions = { open: noop, back: noop, forward: noop, about: noop, zoom: noop, tell }
  type Item = { click?: () => void; submenu?: Item[] }
  const clickAll = (item: Item): void => (item.submenu ? item.submenu.forEach(clickAll) : item.click?.())
  clickAll({
    submenu: menuTemplate('en', actions, { isPackaged: true, isMac: false, recentRuns: [] }) as Item[],
  })
  const commandOf = inSetup(useMenuCommands)
  expect(ids).toContain('export-report')
  expect(ids.map((id) => commandOf(id).id)).toEqual(ids)
})
