/** The curves from each sender's card to its waiting messages, measured from the page. */
import { useMutationObserver } from '@vueuse/core'
import { shallowRef, watchPostEffect, type Ref } from 'vue'
import type { HeldMessage } from '../../../core/lab/board/board.ts'
import { addressColour } from './address-colour.ts'
import { useResize } from '../../kit/element-size.ts'

export interface MessageLine {
  readonly id: number
  readonly path: string
  readonly colour: string
}

export function useMessageLines(
  board: Readonly<Ref<HTMLElement | null>>,
  messages: () => readonly HeldMessage[],
): Readonly<Ref<readonly MessageLine[]>> {
  const lines = shallowRef<readonly MessageLine[]>([])

  /** The middle of the element's side that faces the centre. Offsets ignore the animation of a new message. */
  function anchor(selector: string): { x: number; y: number; inward: number } | null {
    const element = board.value?.querySelector<HTMLElement>(selector) ?? null
    if (element === null) return null
    const { offsetLeft, offsetTop, offsetWidth, offsetHeight } = element
    const isLeft = offsetLeft + offsetWidth / 2 < board.value!.offsetWidth / 2
    return {
      x: offsetLeft + (isLeft ? offsetWidth : 0),
      y: offsetTop + offsetHeight / 2,
      inward: isLeft ? 1 : -1,
    }
  }

  function measure(): void {
    lines.value = messages().flatMap(({ id, from }) => {
      const [start, end] = [anchor(`[data-party="${from}"]`), anchor(`[data-message="${id}"]`)]
      if (start === null || end === null) return []
      const middle = board.value!.offsetWidth / 2
      const path = `M${start.x} ${start.y}C${middle} ${start.y} ${end.x + 90 * end.inward} ${end.y} ${end.x} ${end.y}`
      return [{ id, path, colour: addressColour(from) }]
    })
  }

  watchPostEffect(measure)
  useResize(board, measure)
  // A stack of messages was opened or closed.
  useMutationObserver(board, measure, { subtree: true, attributeFilter: ['aria-expanded'] })
  return lines
}
