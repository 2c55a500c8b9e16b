import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import type { Program } from '../../../../contract/launch.ts'
import { useStoredForm } from '../../../../renderer/kit/use-stored-form.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'

/** The program that a Maelstrom experiment starts. Only the user sets it: it is never part of an experiment. */
export const useMaelstromProgram = defineStore('maelstrom-program', () => {
  /** One argument per line, so that nothing needs quoting. */
  const form = useStoredForm('program', { bin: '', argumentLines: '' })
  const program = computed<Program>(() => ({
    bin: form.value.bin.trim(),
    args: form.value.argumentLines.split(/\r?\n/).filter((line) => line !== ''),
  }))
  /** Set to move the focus to the program's field once it is shown. */
  const shouldFocus = ref(false)

  async function chooseFile(): Promise<void> {
    form.value.bin = (await apiClient().request('maelstrom.chooseProgram')) ?? form.value.bin
  }

  return { form, program, shouldFocus, chooseFile }
})
