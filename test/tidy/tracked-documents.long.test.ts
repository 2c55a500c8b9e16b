/** A reader on GitHub has only the tracked files, and none that a build would write. */
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { linkOffences } from './document-rule.ts'
import { exists, fileIfAny, gitPaths } from './repository.ts'

describe.runIf(exists('.git'))('among the tracked files', () => {
  test('every link of a document leads to a file and its heading', () => {
    const tracked = gitPaths()
    const documents = gitPaths('*.md', ':!test/released', ':!test/inputs').flatMap(fileIfAny)
    const isTracked = (target: string): boolean => {
      const folder = posix.join(target, '/')
      return tracked.some((path) => path === target || path.startsWith(folder))
    }
    expect(documents.map(({ path }) => path)).toContain('docs/README.md')
    expect(linkOffences(documents, { exists: isTracked, scripts: [], top: [] })).toEqual([])
  })

  // The global setup has written them anew.
  test('the reference pages are those that the code generates', () => {
    expect(gitPaths('--modified', '--others', 'docs/*reference/*.md'), 'pages that need `git add`').toEqual(
      [],
    )
  })
})
