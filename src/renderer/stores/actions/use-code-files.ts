/** Imports sources into the code editor and exports them. */
import { exportFile } from '../../../contract/export-formats.ts'
import { earlierCodeMax, type CodeDraft, type CodeExample, type CodeFile } from '../../../contract/code.ts'
import { reasonOf } from '../../../contract/user-error.ts'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { apiClient } from '../../api/api-client.ts'
import { useShowDraft } from './use-show-draft.ts'
import { localize, t } from '../../kit/text/text.ts'
import { chooseFile, readTextFile } from '../../kit/files/file-dialog.ts'
import { useNotices } from '../ui/notices.ts'
import { useUserCode } from '../run/user-code.ts'
import { useCodeTest } from './use-code-test.ts'
import { useSaveFile } from '../ui/use-save-file.ts'
import { isSourceName } from '../../kit/files/file-name.ts'
import { usePlace } from '../ui/place.ts'

/** Errors are shown as notices. Code that is replaced is kept among the draft's `earlier` contents. */
export interface CodeFiles {
  /**
   * Opens the editor on an example; without one, on the user's code, or else the starter. The code becomes the
   * experiment's system, unless the user has not saved it since importing or editing it.
   */
  readonly openEditor: (example?: CodeExample) => Promise<void>
  /** Opens the editor, and makes its code the system of the experiment draft. */
  readonly useInDraft: () => Promise<void>
  /** Puts a source into the editor without executing it. */
  readonly importSource: (file: CodeFile) => Promise<void>
  readonly open: () => Promise<void>
  readonly download: (file: CodeFile) => void
  /** Resolves to the reason if the file cannot be watched, or else to null. */
  readonly watch: (path: string) => Promise<string | null>
  readonly unwatch: () => Promise<void>
}

export function useCodeFiles(): CodeFiles {
  const userCode = useUserCode()
  const saveFile = useSaveFile()
  const showDraft = useShowDraft()
  const notices = useNotices()
  const place = usePlace()
  const testing = useCodeTest()
  const replace = useReplaceDraft()

  async function importSource({ file, source }: CodeFile): Promise<void> {
    // The stored code must be known to be kept.
    if (userCode.draft === null) await userCode.restore()
    await replace({ file, source, loaded: null, watched: null })
  }

  async function openEditor(example: CodeExample | undefined, isChosen: boolean): Promise<void> {
    void showDraft(undefined, 'code')
    const { route, source } = place
    await userCode.restore()
    const isNew = example !== undefined || userCode.draft === null
    if (isNew) await importSource(await apiClient().request('code.example', example ?? 'starter'))
    userCode.prefersUserCode = true
    const wasLoaded = userCode.draft?.source === userCode.draft?.loaded
    const isStillOpen = place.route === route && place.source === source
    if (isStillOpen && (isChosen || isNew || wasLoaded)) await testing.load()
  }

  async function open(): Promise<void> {
    const file = await chooseFile('.ts,.mts,.js,.mjs')
    if (file === null) return
    try {
      await importSource({ file: file.name, source: await readTextFile(file, fileBytesMax.protocol) })
    } catch (error) {
      notices.showError(`${file.name}: ${localize(reasonOf(error))}`)
    }
  }

  async function watch(path: string): Promise<string | null> {
    const watched = await apiClient().request('code.watch', path)
    if ('problem' in watched) return localize(watched.problem)
    await replace({ file: watched.file, source: watched.source, loaded: null, watched: path })
    userCode.awaitsTest = true
    return null
  }

  return {
    openEditor: (example) => openEditor(example, false).catch(notices.showError),
    useInDraft: () => openEditor(undefined, true).catch(notices.showError),
    importSource,
    open,
    download({ file, source }) {
      // The name may come from a run file.
      const name = isSourceName(file) ? file : `${file}.ts`
      void saveFile(exportFile('ts', name, source))
    },
    watch: (path) => watch(path).catch((error: Error) => error.message),
    unwatch: () => replace({ ...userCode.draft!, watched: null }),
  }
}

/** Replaces the editor's content, and stops testing and watching the previous content. */
function useReplaceDraft(): (next: Omit<CodeDraft, 'earlier'>) => Promise<void> {
  const userCode = useUserCode()
  const notices = useNotices()

  async function replace(next: Omit<CodeDraft, 'earlier'>): Promise<void> {
    const before = userCode.draft
    userCode.latestRequestId++
    const replaced = before === null ? [] : [{ file: before.file, source: before.source }, ...before.earlier]
    userCode.set({
      ...next,
      earlier: replaced.filter(({ source }) => source !== next.source).slice(0, earlierCodeMax),
    })
    userCode.outcome = null
    userCode.watchProblem = null
    userCode.prefersUserCode = true
    if (before === null) return
    if (before.source !== next.source) {
      const undo = { label: t('editor.undo'), run: () => void replace({ ...before, watched: null }) }
      notices.notify(t('code.replaced', { before: before.file, after: next.file }), undo)
    }
    const stopsWatching = before.watched !== null && next.watched === null
    await Promise.all([
      apiClient().request('code.stop'),
      stopsWatching && apiClient().request('code.unwatch'),
    ]).catch(notices.showError)
  }
  return replace
}
