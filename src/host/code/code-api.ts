/** The `code.*` channels of the editor. */
import { joinPath, readText } from '#platform/files.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import type { ApiSection } from '../../contract/channels.ts'
import { mergedText, type SeenTexts } from '../../contract/merged-texts.ts'
import { earlierCodeMax, type CodeDraft } from '../../contract/code.ts'
import type { DraftStore } from '../draft-store.ts'
import type { CodeBoardApi } from './board-service.ts'
import type { CodeService } from './code-service.ts'
import type { CodeWatcher } from './code-watcher.ts'

export function codeApi(
  drafts: DraftStore<CodeDraft>,
  service: CodeService,
  watcher: CodeWatcher,
  chooseFile?: () => Promise<string | null>,
): Omit<ApiSection<'code'>, keyof CodeBoardApi> {
  return {
    'code.example': async (name) => ({
      file: `${name}.ts`,
      source: readText(joinPath(resourcesFolder, 'protocols', `${name}.ts`)),
    }),
    'code.read': (file) => service.read(file),
    'code.test': (code, request) => service.test(code, request),
    'code.stop': () => service.stop(),
    'code.watch': (path) => watcher.watch(path),
    'code.chooseFile': async () => chooseFile?.() ?? null,
    'code.unwatch': () => watcher.stop(),
    'code.getDraft': async () => drafts.get(),
    async 'code.setDraft'(written, seen) {
      const draft = mergedDraft(drafts.get().draft ?? written, written, seen)
      drafts.set(draft)
      return draft
    },
  }
}

/** Another writer's code may also be among its earlier files. */
function mergedDraft(stored: CodeDraft, written: CodeDraft, seen?: SeenTexts): CodeDraft {
  const source = mergedText('source', stored.source, written.source, seen)
  if (source === written.source) return written
  const known = new Set(stored.earlier.map((file) => file.source))
  const earlier = [...stored.earlier, ...written.earlier.filter((file) => !known.has(file.source))]
  return { ...written, source, earlier: earlier.slice(0, earlierCodeMax) }
}
