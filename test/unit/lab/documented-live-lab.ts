import { readFileSync } from 'node:fs'

const [, example] = /```json\n(\{\n {2}"kind": "experiment"[^`]*?"restarted"[\s\S]*?\n\})\n```/.exec(
  readFileSync('docs/labs.md', 'utf8'),
)!

/** The `lab.json` of a lab `live` with the manual's live step, `prepared`, and a story after it. */
export function documentedLiveLab(stepChange: object = {}, format = 4): string {
  const text = { en: 'Text' }
  const steps = [
    { ...(JSON.parse(example!) as object), ...stepChange },
    { kind: 'story', id: 'end', text },
  ]
  const texts = { title: text, belief: text, summary: text, keep: text }
  return JSON.stringify({ format, id: 'live', minutes: 5, ...texts, steps })
}
