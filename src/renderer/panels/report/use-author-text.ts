/** The author's text for a report, which is stored while it is typed. */
import { onScopeDispose, ref, type Ref } from 'vue'
import type { ReportSubject } from '../../../contract/report-subject.ts'
import { authorFieldsOf, type AuthorFields } from '../../../contract/merged-texts.ts'
import { emptyRunAbout } from '../../../core/report/run-about.ts'
import { apiClient } from '../../api/api-client.ts'
import { onPageUnload } from '../../kit/page-unload.ts'
import { useAutosave } from '../../kit/use-autosave.ts'
import { textWriter } from '../../stores/host/text-writer.ts'
import { useQuery, type Query } from '../../stores/host/use-query.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useNotices } from '../../stores/ui/notices.ts'

export interface AuthorForm {
  /** Null until they are read. */
  readonly fields: Ref<AuthorFields | null>
  readonly error: Query<unknown>['error']
  /** Why the latest text is not stored. */
  readonly problem: Ref<string | null>
  /** Changes whenever text has been stored. */
  readonly revision: Ref<number>
  readonly onInput: () => void
  /** Resolves to whether all text is stored. */
  readonly store: () => Promise<boolean>
}

export function useAuthorText(subject: ReportSubject): AuthorForm {
  const replay = useReplay()
  const notices = useNotices()
  const fields = ref<AuthorFields | null>(null)
  const problem = ref<string | null>(null)
  const revision = ref(0)
  const writer = textWriter({
    label: 'storage.unsaved.report',
    stored: authorFieldsOf({ about: emptyRunAbout, notes: '' }),
    async request({ notes, ...about }, seen) {
      const stored = await apiClient().request('reports.setText', subject, { about, notes }, seen)
      if ('run' in subject) replay.applySavedNotes(subject.run, { notes: stored.notes })
      return authorFieldsOf(stored)
    },
    typed: () => fields.value!,
    show: (shown) => (fields.value = shown),
  })
  const { error } = useQuery('reports.text', () => [subject], {
    onData(stored) {
      fields.value = authorFieldsOf(stored)
      writer.onRead(authorFieldsOf(stored))
    },
  })
  let isEdited = false
  let latest = Promise.resolve(true)

  async function send(typed: AuthorFields): Promise<boolean> {
    isEdited = false
    try {
      await writer.write(typed)
      problem.value = null
      revision.value++
    } catch (cause) {
      problem.value = (cause as Error).message
      isEdited = true
    }
    return problem.value === null
  }

  const store = (): Promise<boolean> => (isEdited ? (latest = send(fields.value!)) : latest)
  const autosave = useAutosave(store)
  // Text whose save has failed gets another try.
  onPageUnload(store)
  onScopeDispose(() => {
    if (problem.value === null) void store().then((isStored) => isStored || notices.showError(problem.value))
  })

  function onInput(): void {
    isEdited = true
    autosave.onEdit()
  }

  return { fields, error, problem, revision, onInput, store }
}
