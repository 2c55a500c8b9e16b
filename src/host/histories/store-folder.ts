import { inside, isFolder, isThere } from '#platform/files.ts'
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'

/** In order of preference; `history.txt` has no times. */
const historyNames = ['history.edn', 'history.edn.gz', 'history.jsonl', 'history.json', 'history.txt']

/**
 * The history file that a path stands for: itself, or the history in a Jepsen or Maelstrom store folder. That is the
 * folder of one test, or one with a `latest` link. Throws a refusal for any other folder.
 */
export function historyFileAt(path: string): string {
  if (!isThere(path) || !isFolder(path)) return path
  const folders = [path, inside(path, 'latest'), inside(path, 'store', 'latest')]
  const found = folders.flatMap((folder) => historyNames.map((name) => inside(folder, name))).find(isThere)
  if (found !== undefined) return found
  throw new Refusal(
    phrase`${path}: this folder has no history.edn, expected a file, or the folder of a Jepsen or Maelstrom test.`,
  )
}
