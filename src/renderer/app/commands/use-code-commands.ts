/** The command palette's entries that open the code editor. */
import { computed, type ComputedRef } from 'vue'
import { codeExamples } from '../../../contract/code.ts'
import { t } from '../../kit/text/text.ts'
import type { Command } from './command.ts'
import { useCodeFiles } from '../../stores/actions/use-code-files.ts'

export function useCodeCommands(): ComputedRef<readonly Command[]> {
  const { openEditor } = useCodeFiles()
  return computed(() => [
    { id: 'writeCode', label: t('code.write'), run: () => openEditor() },
    ...codeExamples.map((name) => ({
      id: `code-${name}`,
      label: t('code.writeFrom', { file: `${name}.ts` }),
      run: () => openEditor(name),
    })),
  ])
}
