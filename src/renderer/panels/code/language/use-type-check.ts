/** Checks the types of the editor's text whenever typing pauses. */
import { shallowRef, watch, type ShallowRef } from 'vue'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import type { TypeProblem } from './problems.ts'
import { useLanguageService } from './use-language-service.ts'
import { debounced } from '../../../kit/scoped-timing.ts'

export interface TypeMark {
  readonly from: number
  readonly to: number
  readonly message: string
}

export type TypeCheck =
  | { readonly kind: 'loading' }
  /** The marks are positions in `text`. */
  | { readonly kind: 'checked'; readonly text: string; readonly marks: readonly TypeMark[] }
  | { readonly kind: 'failed'; readonly reason: string }

const pauseMs = 400

export function useTypeCheck(text: () => string): {
  readonly typeCheck: Readonly<ShallowRef<TypeCheck>>
  readonly retry: () => void
} {
  const service = useLanguageService()
  const typeCheck = shallowRef<TypeCheck>({ kind: 'loading' })

  async function check(): Promise<void> {
    const checked = text()
    try {
      const problems = await service.ask('problems', checked)
      if (problems === null || checked !== text()) return
      const marks = problems.map((problem) => ({
        from: problem.from,
        to: problem.to,
        message: messageOf(problem),
      }))
      typeCheck.value = { kind: 'checked', text: checked, marks }
    } catch (error) {
      typeCheck.value = { kind: 'failed', reason: (error as Error).message }
    }
  }

  watch(text, debounced(pauseMs, check))
  watch(currentLanguage, check, { immediate: true })
  return {
    typeCheck,
    retry() {
      typeCheck.value = { kind: 'loading' }
      service.restart()
      void check()
    },
  }
}

function messageOf(problem: TypeProblem): string {
  if (problem.kind === 'compiler') return problem.message
  if (problem.kind === 'import') return t('code.cannotImport', { specifier: problem.specifier })
  const { name, replacement } = problem
  return replacement === null
    ? t('code.notInSandbox', { name })
    : t('code.notDeterministic', { name, replacement })
}
