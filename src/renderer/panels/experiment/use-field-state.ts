import { computed, type ComputedRef } from 'vue'
import { localize, t } from '../../kit/text/text.ts'
import { useEditor } from '../../stores/run/editor.ts'

/** Returns the reason why the editor is read-only, or an empty string if it is editable. */
export function useLockReason(): ComputedRef<string> {
  const editor = useEditor()
  return computed(() => (editor.lock === null ? '' : t(`editor.locked-${editor.lock}`)))
}

/** `error` is the problem at or below that path of the experiment; empty if there is none. */
export function useFieldState(path: () => string): {
  readonly error: ComputedRef<string>
  readonly lockReason: ComputedRef<string>
} {
  const editor = useEditor()
  const error = computed(() => {
    const found = editor.problems.find(
      (problem) => problem.path.startsWith(path()) && /^($|[.[])/.test(problem.path.slice(path().length)),
    )
    return found === undefined ? '' : localize(found.message)
  })
  return { error, lockReason: useLockReason() }
}
