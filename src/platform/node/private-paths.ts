/** Keeps the account's name, which is part of the home folder and often of the temporary one, out of run files. */
import { existsSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'

let redact: ((text: string) => string) | undefined

/** Replaces the home folder by `~` and a temporary folder other than `/tmp` by `$TMPDIR`. */
export function redactPaths(text: string): string {
  return (redact ??= pathRedactor(homeFolder(), tmpdir()))(text)
}

/** The file that a redacted path names. A printed command quotes the placeholder, so no shell expands it. */
export function restoredPath(path: string): string {
  const restored = path.replace(/(?:~|\$TMPDIR)(?=[\\/])/, (mark) => (mark === '~' ? homeFolder() : tmpdir()))
  return !existsSync(path) && existsSync(restored) ? restored : path
}

/** Finds the folders as written and as they appear in JSON, in a URL and between a shell's single quotes. */
export function pathRedactor(home: string, temporary: string): (text: string) => string {
  const rules = [
    { folder: temporary, placeholder: '$TMPDIR' },
    { folder: home, placeholder: '~' },
  ]
    .map(({ folder, placeholder }) => ({ folder: folder.replace(/[\\/]+$/, ''), placeholder }))
    .filter(({ folder }) => folder !== '/tmp' && /[\\/]./.test(folder))
    // One folder may contain the other.
    .sort((a, b) => b.folder.length - a.folder.length)
    .map(({ folder, placeholder }) => ({ pattern: patternOf(folder), placeholder }))
  return (text) =>
    rules.reduce((rest, { pattern, placeholder }) => rest.replace(pattern, () => placeholder), text)
}

function patternOf(folder: string): RegExp {
  const characters = [...folder].map((character) => {
    if (character === '/' || character === '\\') return String.raw`(?:\\?/|\\{1,4})`
    const escapes = character
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    const spellings = new Set([character, encodeURI(character), character.replace("'", "'\\''")])
    if (character > '~') spellings.add(escapes.join(''))
    return `(?:${[...spellings].map((spelling) => RegExp.escape(spelling)).join('|')})`
  })
  // Windows and macOS ignore the case of a path.
  return new RegExp(String.raw`${characters.join('')}(?![\p{L}\p{N}_-])`, 'giu')
}

/** Empty for an account without a home folder, as in some containers. */
function homeFolder(): string {
  try {
    return homedir()
  } catch {
    return ''
  }
}
