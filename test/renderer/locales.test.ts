import { globSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

const sources = globSync('src/{renderer,tools/*/renderer}/**/*.{vue,ts}').map((path) => ({
  path,
  text: readFileSync(path, 'utf8'),
}))

describe('The UI texts', () => {
  test('are never hard-coded in a template', () => {
    const hardCoded = sources
      .filter(({ path }) => path.endsWith('.vue'))
      .flatMap(({ path, text }) => {
        const template = text.slice(text.indexOf('<template>'), text.lastIndexOf('</template>'))
        const between = template.replace(/<!--[\s\S]*?-->/g, '').matchAll(/>([^<>{}]*[A-Za-z]{3,}[^<>{}]*)</g)
        return [...between].map((match) => `${path}: ${match[1]!.trim()}`)
      })
      // An arrow function in an attribute looks like the end of a tag to this test.
      .filter((found) => !/[=()]|&&/.test(found))
    expect(hardCoded).toEqual([])
  })
})
