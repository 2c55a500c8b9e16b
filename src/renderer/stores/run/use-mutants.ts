import { computed, type ComputedRef } from 'vue'
import { bugRemovalMsOf, initialBugOf, withInitialBug } from '../../../core/model/intervention.ts'
import { mutantKey } from '../../../core/protocol/contract.ts'
import type { RunSummary } from '../../../contract/run.ts'
import { t } from '../../kit/text/text.ts'
import { secondsText } from '../../kit/text/time-text.ts'
import { useDraft } from '../experiment/draft.ts'
import { useEditor } from './editor.ts'

/**
 * The bugs that can be injected into the editor's protocol, and the description of the selected bug. If the experiment
 * has a `secret`, a lab hides the bug's name and description.
 */
export function useMutants(): {
  readonly choices: ComputedRef<readonly { readonly value: string; readonly label: string }[]>
  readonly description: ComputedRef<string>
  /** The bug in effect when the run starts; empty for none. */
  readonly selected: ComputedRef<string>
  readonly select: (name: string) => void
} {
  const editor = useEditor()
  const draft = useDraft()
  const titleOf = useBugName()
  const mutants = computed(() => (editor.protocol === null ? [] : editor.protocol.names.mutant))
  const selected = computed(() => initialBugOf(editor.experiment) ?? '')
  return {
    selected,
    select: (name) => draft.set(withInitialBug(draft.experiment, name === '' ? null : name)),
    choices: computed(() => {
      const { protocol, mutant, secret } = editor.experiment
      if (mutant !== null && secret !== undefined)
        return [
          { value: selected.value, label: t(selected.value === '' ? 'editor.noMutant' : 'result.secret') },
        ]
      return [
        { value: '', label: t('editor.noMutant') },
        ...mutants.value.map((name) => ({ value: name, label: titleOf({ protocol, mutant: name }) })),
      ]
    }),
    description: computed(() => {
      const isKnown = editor.experiment.secret === undefined && mutants.value.includes(selected.value)
      const removalMs = bugRemovalMsOf(editor.experiment)
      return [
        ...(isKnown ? [t(mutantKey(editor.protocol!, selected.value))] : []),
        ...(removalMs === null ? [] : [t('editor.mutantRemoved', { time: secondsText(removalMs * 1000) })]),
      ].join(t('text.sentenceSeparator'))
    }),
  }
}

/** The title of a run's injected bug; its id if this version has no title for it, and empty if there is none. */
export function useBugName(): (run: Pick<RunSummary, 'protocol' | 'mutant'>) => string {
  return ({ protocol, mutant }) => {
    if (mutant === null) return ''
    if (mutant === 'secret') return t('result.secret')
    const key = `${protocol}.mutant.${mutant}.title`
    return t(key) === key ? mutant : t(key)
  }
}
