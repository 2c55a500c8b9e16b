import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { rootFolder } from '../../src/platform/node/shipped.ts'

const tokens = readFileSync(join(rootFolder, 'src/renderer/styles/tokens.css'), 'utf8')
const texts = ['text', 'text-soft', 'accent', 'fault', 'ok', 'violation', 'unknown']
const grounds = ['ground', 'panel', 'raised', 'hover', 'accent-ground']

/** The relative luminance, as WCAG 2 defines it. */
function luminance(theme: string, name: string): number {
  const [, ...channels] = new RegExp(`'${theme}'\\] \\{[^}]*--${name}: #(..)(..)(..);`).exec(tokens)!
  const [red, green, blue] = channels
    .map((hex) => parseInt(hex, 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4))
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!
}

test.each(['dark', 'light'])('%s text has a contrast of 4.5, also on a hovered or selected row', (theme) => {
  for (const text of texts)
    for (const ground of grounds) {
      const ratio = (luminance(theme, text) + 0.05) / (luminance(theme, ground) + 0.05)
      expect.soft(Math.max(ratio, 1 / ratio), `${text} on ${ground}`).toBeGreaterThanOrEqual(4.5)
    }
})
