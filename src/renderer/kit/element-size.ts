/**
 * Watches the sizes of elements. A view that adapts to its size often changes it: a narrower chart is taller, and rows
 * that fit lose their scroll bar. To a ResizeObserver that is a loop, and an error. So all views share one observer,
 * which rests while they adapt, and measures the outcome in the next frame.
 */
import { shallowRef, watch, type Ref } from 'vue'

type Target = Readonly<Ref<Element | null | undefined>>

interface Watcher {
  readonly element: Element
  readonly onResize: (entry: ResizeObserverEntry) => void
  lastSize?: DOMRectReadOnly
}

const watchers = new Set<Watcher>()
let observer: ResizeObserver | undefined
let isResting = false

/** Calls `onResize` with the first size of the element's content, and with each new one. */
export function useResize(target: Target, onResize: Watcher['onResize']): void {
  watch(
    target,
    (element, _previous, onCleanup) => {
      if (!element) return
      const watcher = { element, onResize }
      watchers.add(watcher)
      observeAll()
      onCleanup(() => {
        watchers.delete(watcher)
        observeAll()
      })
    },
    { immediate: true, flush: 'post' },
  )
}

/** The size is `initial` until the element has been measured, and zero once it is gone. */
export function useElementSize(
  target: Target,
  initial = { width: 0, height: 0 },
  { box }: { readonly box?: 'border-box' } = {},
): Record<'width' | 'height', Readonly<Ref<number>>> {
  const [width, height] = [shallowRef(initial.width), shallowRef(initial.height)]
  watch(target, (element) => {
    width.value = element ? initial.width : 0
    height.value = element ? initial.height : 0
  })
  useResize(target, (entry) => {
    const [size] = box === 'border-box' ? entry.borderBoxSize : entry.contentBoxSize
    width.value = size!.inlineSize
    height.value = size!.blockSize
  })
  return { width, height }
}

function observeAll(): void {
  observer ??= new ResizeObserver(notify)
  observer.disconnect()
  if (!isResting) for (const { element } of watchers) observer.observe(element)
}

function notify(entries: readonly ResizeObserverEntry[]): void {
  for (const watcher of watchers) {
    const entry = entries.find(({ target }) => target === watcher.element)
    if (entry === undefined) continue
    const { width, height } = entry.contentRect
    if (width === watcher.lastSize?.width && height === watcher.lastSize.height) continue
    watcher.lastSize = entry.contentRect
    restUntilNextFrame()
    watcher.onResize(entry)
  }
}

function restUntilNextFrame(): void {
  if (isResting) return
  isResting = true
  observer?.disconnect()
  requestAnimationFrame(() => {
    isResting = false
    observeAll()
  })
}
