import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

const rawLocaleFile = /\/resources\/locales\/[\w-]+\/[\w-]+\.json\?raw$/

/** Bundles the catalogue's files without their indentation, because the first screen loads all of them. */
export const localesPlugin: Plugin = {
  name: 'locales',
  apply: 'build',
  enforce: 'pre',
  load(id) {
    if (!rawLocaleFile.test(id)) return null
    const messages: unknown = JSON.parse(readFileSync(id.replace(/\?raw$/, ''), 'utf8'))
    return `export default ${JSON.stringify(JSON.stringify(messages))}`
  },
}
