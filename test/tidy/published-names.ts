/**
 * Lists the names that the reference and `faultline.d.ts` give to programs. For a checkout of a release, this prints
 * `published-names.txt`: `node test/tidy/published-names.ts CHECKOUT`.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** A name is written with its owner, such as `labs grade > --csv` or `Context > send`. */
export const separator = ' > '

export function publishedNames(checkout: string): string[] {
  const read = (path: string): string => readFileSync(join(checkout, path), 'utf8')
  const page = (name: string): string => read(`docs/reference/${name}.md`)
  const names = [
    ...namesIn(
      page('commands'),
      /^### (.+)/,
      /(?<=^\| `(?:-\w, )?)--[\w-]+|(?<=print JSON:.*)\w+(?=[,;]| \|)/g,
    ),
    ...namesIn(page('faults'), /^### (.+)/, /(?<=^\| `)[\w-]+/g),
    // A protocol's messages are internal.
    ...namesIn(
      page('protocols').replaceAll(/^### .*: (?!settings|injected bugs)[^]*?(?=^##)/gm, ''),
      null,
      /(?<=^\| `|^\| \[.*\) \| `)[\w-]+/g,
    ),
    ...namesIn(page('metrics'), null, /(?<=`)[\w.]+(?=` \((?:JSON|campaigns|labs))/g),
    ...namesIn(page('presets') + page('labs'), null, /(?<=^\|[^|`]*`)[\w-]+/g),
    ...namesIn(
      read('resources/protocols/faultline.d.ts').replaceAll(/\/\*[^]*?\*\//g, ''),
      /^export \w+ (\w+)/,
      /(?<=(?:^ +|[{;] )(?:readonly )?)\w+(?=\??[:(<])/g,
    ),
  ]
  return [...new Set(names)].sort()
}

/** The matches of `member` in each line, under the latest match of `owner`. */
function namesIn(text: string, owner: RegExp | null, member: RegExp): string[] {
  let prefix = ''
  return text.split('\n').flatMap((line) => {
    const opened = owner?.exec(line)?.[1]
    if (opened !== undefined) prefix = opened + separator
    return [opened ?? [], (line.match(member) ?? []).map((name) => prefix + name)].flat()
  })
}

if (import.meta.main) {
  const checkout = process.argv[2]!
  const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string }
  console.log([version, ...publishedNames(checkout)].join('\n'))
}
