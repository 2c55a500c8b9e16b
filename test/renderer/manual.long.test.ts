import { globSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { formatKey } from '../../src/core/text/format.ts'
import { languages, type Language } from '../../src/core/text/language.ts'
import { screens } from '../../src/renderer/app/navigation/screens.ts'
import { partsOf } from '../../src/renderer/screens/manual/chapters.ts'
import ManualView from '../../src/renderer/screens/manual/ManualView.vue'
import { currentIdOf, movedHeadings } from '../../src/renderer/screens/manual/moved-headings.ts'
import { manualHash, pageHtml } from '../../src/renderer/screens/manual/page-html.ts'
import { readManual } from '../../src/renderer/stores/library/manual/manual-files.ts'
import { pageNameOf, readPage } from '../../src/renderer/stores/library/manual/manual-page.ts'
import { useManual } from '../../src/renderer/stores/library/manual/manual.ts'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { installApp, mounted } from './mounted.ts'

const repositoryPages = 'contents.in-the-repository'

const allIn = (html: string, pattern: RegExp): string[] =>
  Array.from(html.matchAll(pattern), ([, found]) => found!)

test.each(languages)('in %s, every link and help button leads to a heading of the manual', (language) => {
  const manual = readManual(language)
  const html = manual.pages.map((page) => pageHtml(page, manual)).join('')
  const ids = allIn(html, /data-section="(.*?)"/g)
  const targets = [
    ...allIn(html, /<a href="(.*?)"/g).map((href) => href.replace(manualHash, '')),
    ...Object.values(screens).flatMap(({ help }) => help ?? []),
  ]
  expect(targets.length).toBeGreaterThan(100)
  expect(targets.filter((id) => !ids.includes(id) && !id.startsWith('https://'))).toEqual([])
  expect(new Set(ids).size).toBe(ids.length)
  const pictures = globSync(`${language === 'en' ? '' : `${language}/`}*.png`, { cwd: 'resources/pictures' })
  const shown = allIn(html, /<img src="[^"]*\/pictures\/(.*?)"/g)
  expect(pictures.filter((path) => !shown.includes(path))).toEqual([])
  expect(shown).toHaveLength(manual.pages.flatMap(({ markdown }) => markdown.match(/^!\[/gm) ?? []).length)
})

test('the chapters list every page once, and the contents say where the other documents are', () => {
  const { pages } = readManual('en')
  const listed = partsOf(pages).flatMap(({ chapters }) => chapters.flatMap((chapter) => chapter.pages))
  expect(listed.map(({ name }) => name).sort()).toEqual(pages.map(({ name }) => name).sort())
  const absent = globSync(['*.md', 'docs/*.md', 'docs/reference/*.md'], { exclude: ['*.*.md'] })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !pages.some((page) => page.path === path))
  const { text } = pages.flatMap(({ sections }) => sections).find(({ id }) => id === repositoryPages)!
  expect(absent).toContain('ARCHITECTURE.md')
  expect(absent.filter((path) => !text.includes(path))).toEqual([])
  expect(new Set(absent.map((path) => currentIdOf(pageNameOf(path), pages)))).toEqual(
    new Set([repositoryPages]),
  )
})

test('docs/README.md has the parts, chapters and pages of the app, in the same order', () => {
  const inApp = partsOf(readManual('en').pages).flatMap(({ name, chapters }) => [
    `## ${formatKey(`manual.part.${name}`, 'en')}`,
    ...chapters.flatMap((chapter) => [
      `### ${formatKey(`manual.chapter.${chapter.name}`, 'en')}`,
      ...chapter.pages.map(({ path }) => posix.relative('docs', path)).filter((path) => path !== 'README.md'),
    ]),
  ])
  const headingsAndLinks = /^##+ .*|(?<=\]\()(?!zh-CN)[^)]+/gm
  const [listed] = readFileSync('docs/README.md', 'utf8').split('## In the repository')
  expect(listed!.match(headingsAndLinks)).toEqual(inApp)
})

const releasedIds = globSync('test/released/*/manual-sections.json').flatMap(
  (path) => JSON.parse(readFileSync(path, 'utf8')) as string[],
)

test.each(languages)('in %s, every link of a released manual leads to a heading', (language) => {
  const { pages } = readManual(language)
  const ids = new Set(pages.flatMap(({ sections }) => sections.map(({ id }) => id)))
  expect(releasedIds).toContain('cli.exit-codes')
  expect([...new Set(releasedIds)].filter((id) => !ids.has(currentIdOf(id, pages)))).toEqual([])
  expect([...movedHeadings].filter(([from, to]) => ids.has(from) || !ids.has(to))).toEqual([])
})

test('the changelog has only the newest release, whose sections keep their links', () => {
  const { pages } = readManual('en')
  const { markdown, sections } = pages.find(({ name }) => name === 'changelog')!
  const whole = readFileSync('CHANGELOG.md', 'utf8')
  const [newest, previous] = whole.match(/^## .*/gm)!
  expect(markdown.match(/^## .*/gm)).toEqual([newest])
  expect(whole.startsWith(markdown + previous)).toBe(true)
  const ids = sections.map(({ id }) => id)
  expect(ids.map((id) => currentIdOf(id, pages))).toEqual(ids)
})

test('angle brackets stay text, and a website is a link to a new window', () => {
  const page = readPage('docs/a.md', '# A\n\n<name> [site](https://example.org/x%3A)\n\n## B\n\n## B', 'en')
  expect(pageHtml(page, { pages: [page], images: {} })).toContain(
    '&lt;name&gt; <a href="https://example.org/x%3A" target="_blank"',
  )
  expect(page.sections.map(({ id }) => id)).toEqual(['a', 'a.b', 'a.b-1'])
})

async function shown(id: string, language: Language = 'en'): Promise<{ text: string; notices: string[] }> {
  installApp()
  useNavigation().go({ view: 'manual', id })
  const view = mounted(ManualView, {}, language)
  await useManual().load()
  await flushPromises()
  const text = view.get('.reader').text()
  view.unmount()
  return { text, notices: useNotices().notices.map((notice) => notice.text) }
}

test('an unknown page or section gives a message', async () => {
  expect((await shown('<nowhere>')).text).toContain('The manual has no page "<nowhere>"')
  expect((await shown('limits.nowhere')).notices).toEqual([
    expect.stringContaining('no section "limits.nowhere"'),
  ])
  expect((await shown('limits')).notices).toEqual([])
})

test.each([
  ['disks.erasure-codes', /^Protocols.*erasure-coded/s],
  ['changelog.corrected-in-0110', /^Changelog.*CHANGELOG\.md/s],
  ['internals.adding-a-protocol', /^Contents.*docs\/internals\.md/s],
])('the link to %s, which has moved, opens its successor', async (id, content) => {
  const { text, notices } = await shown(id)
  expect(text).toMatch(content)
  expect(notices).toEqual([])
})

test('in Chinese, a translated page has no notice, and the others say that they are in English', async () => {
  for (const id of ['getting-started.next', 'own-protocols.next']) {
    const { text, notices } = await shown(id, 'zh-CN')
    expect(text).toContain('下一步')
    // Markdown leaves the asterisks where bold text ends in punctuation and a letter follows.
    expect(text).not.toMatch(/只有英文版|\*\*/)
    expect(notices).toEqual([])
  }
  expect((await shown('limits', 'zh-CN')).text).toContain('本页只有英文版')
  expect((await shown('limits')).text).not.toContain('in English only')
})
