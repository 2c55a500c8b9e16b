import { defineStore } from 'pinia'
import { computed, markRaw, shallowReactive, type Ref } from 'vue'
import type { ReadError } from '../../kit/read-error.ts'

/** Every query registers here, so that the app shows above the screen the errors that no component shows. */
export const useFailedReads = defineStore('failed-reads', () => {
  const errors = shallowReactive(new Set<Readonly<Ref<ReadError | null>>>())
  const unplaced = computed<ReadError | null>(() => {
    const found = [...errors].flatMap(({ value }) => (value?.places?.value === 0 ? value : []))
    if (found.length === 0) return null
    return markRaw({
      message: [...new Set(found.map(({ message }) => message))].join(' '),
      retry: () => found.forEach(({ retry }) => retry()),
    })
  })
  return { errors, unplaced }
})
