/** The board draws as much detail as fits without scrolling. */
import { computed, nextTick, ref, type Ref } from 'vue'
import { useResize } from '../../kit/element-size.ts'
import { latestOnly } from '../../kit/latest-only.ts'

export interface Detail {
  /** The fields that a card lists besides those that have changed. */
  readonly fieldsMax: number
  /** The messages that are drawn beside one recipient. */
  readonly messagesMax: number
  readonly clientsMax: number
  /** Whether the nodes of a large cluster have a menu in place of their buttons. */
  readonly hasMenus: boolean
}

/** From the most detail to the least. No level hides a change. */
const levels: readonly Detail[] = [
  { fieldsMax: 8, messagesMax: 4, clientsMax: 4, hasMenus: false },
  { fieldsMax: 4, messagesMax: 3, clientsMax: 4, hasMenus: false },
  { fieldsMax: 3, messagesMax: 2, clientsMax: 4, hasMenus: false },
  { fieldsMax: 2, messagesMax: 1, clientsMax: 4, hasMenus: false },
  { fieldsMax: 2, messagesMax: 1, clientsMax: 4, hasMenus: true },
  { fieldsMax: 2, messagesMax: 1, clientsMax: 3, hasMenus: true },
  { fieldsMax: 2, messagesMax: 1, clientsMax: 2, hasMenus: true },
  { fieldsMax: 1, messagesMax: 1, clientsMax: 2, hasMenus: true },
  { fieldsMax: 1, messagesMax: 0, clientsMax: 2, hasMenus: true },
  { fieldsMax: 0, messagesMax: 0, clientsMax: 2, hasMenus: true },
]

/** `fit` tries the levels before the next frame is painted. `root` contains the board. */
export function useDetail(root: Readonly<Ref<HTMLElement | null>>) {
  const level = ref(1)

  async function overflows(): Promise<boolean> {
    await nextTick()
    const scroller = root.value?.querySelector('.cluster > .scroller')
    return scroller ? scroller.scrollHeight > scroller.clientHeight : false
  }

  const fit = latestOnly<void>(async () => {
    while (level.value > 0 && !(await overflows())) level.value--
    while (level.value < levels.length - 1 && (await overflows())) level.value++
    await nextTick()
  })

  useResize(root, () => void fit())
  return { detail: computed(() => levels[level.value]!), fit }
}
