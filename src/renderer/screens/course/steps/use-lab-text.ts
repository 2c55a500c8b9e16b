/** A written answer or a program, which is saved while it is typed. */
import { useEventListener } from '@vueuse/core'
import { onScopeDispose, ref, watch, type Ref } from 'vue'
import type { SeenTexts } from '../../../../contract/merged-texts.ts'
import { onPageUnload } from '../../../kit/page-unload.ts'
import { useAutosave } from '../../../kit/use-autosave.ts'
import { textWriter } from '../../../stores/host/text-writer.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useNotices } from '../../../stores/ui/notices.ts'

interface LabText {
  readonly text: Ref<string>
  /** Saves at once, if an edit is waiting. */
  readonly save: () => Promise<void>
}

/** `stored` reads the text from the page's progress. `request` resolves to the text as the host has stored it. */
export function useLabText(
  field: 'answer' | 'source',
  stored: () => string,
  request: (text: string, seen: SeenTexts) => Promise<string>,
): LabText {
  const labs = useLabs()
  const notices = useNotices()
  const text = ref(stored())
  const textsOf = (value: string) => ({ [field]: value })
  /** A blank answer is stored as none. */
  const typed = (): string => (field === 'answer' && text.value.trim() === '' ? '' : text.value)
  let [editCount, sentCount, savedCount] = [0, 0, 0]
  let isShown = true
  const writer = textWriter({
    label: field === 'answer' ? 'storage.unsaved.answer' : 'storage.unsaved.code',
    stored: textsOf(text.value),
    request: async (texts, seen) => textsOf(await request(texts[field]!, seen)),
    typed: () => textsOf(typed()),
    show: (texts) => (text.value = texts[field]!),
  })

  async function save(): Promise<void> {
    if (sentCount === editCount) return
    const count = (sentCount = editCount)
    if (await notices.attempt(() => writer.write(textsOf(typed())))) savedCount = Math.max(savedCount, count)
    else sentCount = -1
  }

  /** Another tab may have changed the text. */
  async function follow(): Promise<void> {
    const count = editCount
    if (savedCount < count) return
    await labs.load()
    if (!isShown || editCount > count || stored() === typed()) return
    writer.onRead(textsOf((text.value = stored())))
    sentCount = savedCount = editCount
  }

  watch(text, () => editCount++, { flush: 'sync' })
  watch(text, useAutosave(save).onEdit)
  useEventListener('focus', () => void follow())
  // Text whose save has failed gets another try.
  onPageUnload(save)
  onScopeDispose(() => {
    isShown = false
    void save()
  })
  return { text, save }
}
