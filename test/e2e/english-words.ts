import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from '@playwright/test'

const resources = fileURLToPath(new URL('../../resources', import.meta.url))
const word = /(?<![\w./-])[a-z]{3,}(?![\w-])/g

/** The strings of a JSON value that are Chinese: those at or below a `zh-CN` member, or all if `isChinese`. */
function chineseStrings(value: unknown, isChinese: boolean): string[] {
  if (typeof value === 'string') return isChinese ? [value] : []
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, item]) => chineseStrings(item, isChinese || name === 'zh-CN'))
}

function translations(): string {
  return readdirSync(resources, { recursive: true, encoding: 'utf8' })
    .filter(
      (path) => path.endsWith('.json') && /^(locales.zh-CN|presets|labs.[^.]*lab\.json|histories)/.test(path),
    )
    .flatMap((path) =>
      chineseStrings(JSON.parse(readFileSync(join(resources, path), 'utf8')), path.includes('zh-CN')),
    )
    .join('\n')
    .replaceAll(/\{\w+(, \w+)?\}/g, '\n')
}

let translated: string | undefined

/**
 * Returns the texts, tooltips and accessible names of a page in Chinese that have a lower-case English word which no
 * translator put there: no translation has the word with the same text before or after it. Code is left out,
 * and so are the user's own write and the quoted reason of a failed request, which is a code in a node's reply.
 */
export async function textsLeftInEnglish(page: Page): Promise<string[]> {
  const corpus = (translated ??= `\n${translations()}\n`)
  const texts = await page.evaluate(() =>
    [...document.body.querySelectorAll('*')]
      .filter((element) => element.closest('code, pre, .mono, .katex') === null)
      .flatMap((element) => [
        ...[...element.childNodes].flatMap((node) => (node instanceof Text ? [node.data.trim()] : [])),
        ...['aria-label', 'title', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
      ]),
  )
  return [...new Set(texts)].filter((text) => {
    const padded = `\n${text.replaceAll(/原因是“[^”]*”|你的 write \w+ \d+/g, '')}\n`
    return [...padded.matchAll(word)].some(({ 0: found, index }) => {
      const [from, to] = [Math.max(0, index - 2), index + found.length + 2]
      return ![padded.slice(from, index + found.length), padded.slice(index, to)].some((part) =>
        corpus.includes(part),
      )
    })
  })
}
