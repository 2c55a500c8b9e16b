/** The manual's files, which the build puts into a chunk of their own: docs/ and what it links to, without the contributors' pages. */
import type { Language } from '../../../../core/text/language.ts'
import { readPage, type ManualPage } from './manual-page.ts'

type Files = { readonly [path: string]: string }

const texts = fromRoot(
  import.meta.glob(
    [
      '../../../../../docs/**/*.md',
      '!../../../../../docs/**/{detection,development,internals,performance,released-names}.md',
      '../../../../../{README*,CHANGELOG}.md',
      '../../../../../resources/protocols/faultline.d.ts',
    ],
    { query: '?raw', import: 'default', eager: true },
  ),
)

const images = fromRoot(
  import.meta.glob('../../../../../{docs,resources/pictures}/**/*.{gif,png,svg}', {
    query: '?url',
    import: 'default',
    eager: true,
  }),
)

export interface Manual {
  readonly pages: readonly ManualPage[]
  /** URLs, by path in the repository. */
  readonly images: Files
}

const manuals = new Map<Language, Manual>()

export function readManual(language: Language): Manual {
  return manuals.getOrInsertComputed(language, () => ({ pages: pagesIn(language), images }))
}

/** A page is in English unless it has a translation: the same path below `docs/<language>/`, or at the root `NAME.<language>.md`. */
function pagesIn(language: Language): ManualPage[] {
  return Object.entries(texts)
    .filter(([path]) => !/^docs\/(?!reference\/).+\/|\..+\.md$/.test(path))
    .map(([path, text]) => {
      const original = readPage(path, markdownOf(path, text), 'en')
      const translatedPath = path.includes('/')
        ? path.replace('/', `/${language}/`)
        : path.replace('.md', `.${language}.md`)
      const translation = texts[translatedPath]
      return translation === undefined ? original : readPage(translatedPath, translation, language, original)
    })
}

/** Of the changelog, the manual has only the introduction and the newest release. */
function markdownOf(path: string, text: string): string {
  if (path === 'CHANGELOG.md') return text.split(/^(?=## )/m, 2).join('')
  return path.endsWith('.md') ? text : `# ${path.replace(/.*\//, '')}\n\n\`\`\`ts\n${text}\`\`\`\n`
}

function fromRoot(files: Files): Files {
  return Object.fromEntries(
    Object.entries(files).map(([path, file]) => [path.replace(/^(\.\.\/)+/, ''), file]),
  )
}
