import { useEventListener } from '@vueuse/core'

/**
 * Calls `save` when the page is about to unload. It must send its request at once: no answer may come, and no timer may
 * fire. The page can also stay, as after a download.
 */
export function onPageUnload(save: () => unknown): void {
  // A closing Electron window may drop a request from `pagehide`, and iOS has no `beforeunload`.
  useEventListener(['beforeunload', 'pagehide'], () => {
    // A field commits its text when it loses the focus, which unloading does not cause.
    ;(document.activeElement as HTMLElement | null)?.blur()
    save()
  })
}
